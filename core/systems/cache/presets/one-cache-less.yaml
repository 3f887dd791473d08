preset:
  title: >
    Modulo hashing: one cache fails
  description: >
    Modulo hashing spreads 1000 keys over five edge caches. When one crashes, key mod 5 becomes key
    mod 4, and about 80 % of the keys map to a cache that does not hold them.
  watch: The hit ratio when one edge cache crashes.
  chapter: crashes
  position: 190
  expects: { violated: [], answered: 8000, views: 0, drops: [crashed] }
  point:
    control: routing
    at_ms: 10000
    sentence: >
      One of five caches crashes, and key mod 5 becomes key mod 4. Most keys move to a cache that
      lacks them, so the hit ratio collapses.
    proof: >
      scenario("settings.routing") == "mod" and scenario("cast.edges") == 5 and down == 1 and
      count(rule(name = miss, time_ms > 7000)) > 0.6 * 1000 and count(rule(name = hit, time_ms >
      7000, time_ms <= 7500)) < 0.5 * count(delivered(kind = get, time_ms > 7000, time_ms <= 7500))
    chart: shares

protocol: cache
cast: { edges: 5 }
clients: 4
settings: { ttl_ms: 600000, routing: mod }
workload:
  requests: 2000
  arrivals: poisson
  rate_per_s: 800
  reads_per_mille: 1000
  keys: 1000
  zipf_per_mille: 0
script:
  - { at_ms: 6000, do: crash, node: 3 }
