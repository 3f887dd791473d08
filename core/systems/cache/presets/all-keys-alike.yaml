preset:
  title: LRU hit ratio with uniform popularity
  description: >
    An LRU cache holds 100 of 1000 keys, but popularity is uniform: all keys are requested equally
    often. The hit ratio is only 10 %.
  watch: The hit ratio, compared with Zipf popularity.
  chapter: normal
  position: 60
  expects: { violated: [], answered: 5000, views: 0 }
  point:
    control: "zipf_per_mille:0..2"
    at_ms: 24000
    sentence: >
      If all keys are equally popular, LRU has nothing to exploit. A cache with room for 10 % of the
      keys serves only 10 % of the GETs.
    proof: >
      scenario("workload.zipf_per_mille") == 0 and scenario("settings.capacity") /
      scenario("workload.keys") == 0.1 and near(hit, 0.1, 0.005)
    chart: shares

protocol: cache
until_ms: 60000
cast: { edges: 1 }
clients: 2
settings: { coherence: invalidate, capacity: 100 }
workload:
  requests: 2500
  arrivals: poisson
  rate_per_s: 200
  reads_per_mille: 1000
  keys: 1000
  zipf_per_mille: 0
