preset:
  title: >
    Consistent hashing: one cache fails
  description: >
    With consistent hashing, keys and five edge caches are placed on a hash ring, and each key
    belongs to the next cache on it. When one cache crashes, only its own keys move.
  watch: The hit ratio when one edge cache crashes, compared with modulo hashing.
  chapter: crashes
  position: 200
  expects: { violated: [], answered: 8000, views: 0, drops: [crashed] }
  point:
    control: routing
    at_ms: 10000
    sentence: >
      One of five caches crashes. On a hash ring only its own keys move, about a fifth of all, so
      most GETs still hit.
    proof: >
      scenario("settings.routing") == "ring" and scenario("cast.edges") == 5 and down == 1 and
      near(count(rule(name = miss, time_ms > 7000)) / 1000, 0.2, 0.05) and count(rule(name = hit,
      time_ms > 7000, time_ms <= 7500)) > 0.6 * count(delivered(kind = get, time_ms > 7000, time_ms
      <= 7500))
    chart: shares

protocol: cache
cast: { edges: 5 }
clients: 4
settings: { ttl_ms: 600000, routing: ring }
workload:
  requests: 2000
  arrivals: poisson
  rate_per_s: 800
  reads_per_mille: 1000
  keys: 1000
  zipf_per_mille: 0
script:
  - { at_ms: 6000, do: crash, node: 3 }
