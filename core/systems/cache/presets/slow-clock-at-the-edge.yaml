preset:
  title: Clock drift stretches the TTL
  description: >
    The TTL is 2 s, but one edge cache has extreme clock drift: its clock runs at half speed. It
    serves each entry for 4 s, which violates bounded staleness.
  watch: A GET returns a value that was overwritten more than 2 s earlier.
  chapter: beyond-the-bound
  position: 120
  expects: { violated: [bounded-stale, fresh], answered: 450, views: 0 }
  point:
    control: "ttl_ms:500..4000"
    at_ms: 2830
    sentence: >
      Cache 1's clock runs at half speed, so its 2 s TTL lasts 4 s. The others have refetched, while
      it serves values beyond the staleness bound.
    proof: >
      scenario("script.0.ppm") == -500000 and near(nth(rule(name = miss, node = 1), 3).time_ms,
      4000, 250) and rule(name = miss, node = 2, time_ms > 2000, time_ms <= at_ms) and rule(name =
      miss, node = 3, time_ms > 2000, time_ms <= at_ms) and first(violated(bounded-stale)).time_ms
      <= at_ms and first(violated(bounded-stale)).node == 1
    violation: true

protocol: cache
until_ms: 60000
latency: { model: constant, ms: 20 }
settings: { ttl_ms: 2000 }
workload: { requests: 150, gap_ms: 60, reads_per_mille: 900, keys: 2 }
script:
  - { do: drift, node: 1, ppm: -500000 }
