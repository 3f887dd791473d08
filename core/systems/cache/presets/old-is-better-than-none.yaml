preset:
  title: >
    Stale-if-error: availability over freshness
  description: >
    The link between edge cache 1 and the origin fails, and the TTL is 2 s. With stale-if-error, the
    cache serves expired entries when a fetch times out. It stays available, but its clients read
    stale values.
  watch: >
    The clients of edge cache 1: every GET gets a response after the 500 ms origin timeout, and many
    are stale.
  chapter: crashes
  position: 170
  expects: { violated: [fresh], answered: 180, views: 0 }
  point:
    control: "stale_if_error_ms:0..60000"
    at_ms: 4750
    sentence: >
      Cache 1 cannot reach the origin, so after each timeout it serves its expired entry. It stays
      available, at the price of stale reads.
    proof: >
      lost(kind = fetch, from = 1) and rule(name = old-copy, node = 1, time_ms <= at_ms) and
      count(rule(name = old-copy, node = 1)) > 10 and failed == 0 and first(response(node = 4,
      time_ms > at_ms)).key == 0 and rule(name = change, time_ms > 3000, time_ms < at_ms) and
      report("edges.0.state.entries.0.version") < report("edges.1.state.entries.0.version")
    nodes: [0, 1, 4]

protocol: cache
until_ms: 60000
latency: { model: constant, ms: 20 }
settings: { ttl_ms: 2000, stale_if_error_ms: 60000 }
workload: { requests: 60, gap_ms: 100, reads_per_mille: 900, keys: 2 }
script:
  - { at_ms: 3000, do: cut, from: 0, to: 1, both: true }
