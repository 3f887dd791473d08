preset:
  title: Origin outage without stale-if-error
  description: >
    The origin crashes. Without stale-if-error, edge caches serve only unexpired entries, so every
    GET fails once the 2 s TTL has run out.
  watch: GETs start to fail as the entries expire.
  chapter: crashes
  position: 180
  expects: { violated: [], answered: { min: 20, max: 179 }, views: 0, drops: [crashed] }
  point:
    control: "stale_if_error_ms:0..60000"
    at_ms: 8550
    sentence: >
      The caches hide the origin's crash only until their entries expire. Without stale-if-error,
      every GET then fails.
    proof: >
      crashes_of(0, 0) == 1 and rule(name = hit, time_ms > 4000) and not response(time_ms > 3000 +
      2000) and distinct(failure(time_ms <= at_ms).node) == 3 and not rule(name = old-copy)

protocol: cache
until_ms: 60000
latency: { model: constant, ms: 20 }
settings: { ttl_ms: 2000 }
workload: { requests: 60, gap_ms: 100, reads_per_mille: 1000, keys: 2 }
script:
  - { at_ms: 3000, do: crash, node: 0 }
