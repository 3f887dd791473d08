preset:
  title: LRU hit ratio with Zipf popularity
  description: >
    An LRU (least recently used) cache holds 100 of 1000 keys. Popularity follows a Zipf
    distribution: a few keys get many of the requests. A tenth of the keys gives a hit ratio above
    one third.
  watch: The hit ratio, and the dashed line of its theoretical prediction.
  chapter: normal
  position: 50
  expects: { violated: [], answered: 5000, views: 0 }
  point:
    control: "zipf_per_mille:0..2"
    at_ms: 24000
    sentence: >
      A few keys get many of the requests, and LRU keeps them. So a cache with room for 10 % of the
      keys serves 38 % of the GETs.
    proof: >
      scenario("settings.capacity") / scenario("workload.keys") == 0.1 and near(hit, 0.38, 0.005)
      and count(response(key < 10)) > 0.15 * asked
    chart: shares

protocol: cache
until_ms: 60000
cast: { edges: 1 }
clients: 2
settings: { coherence: invalidate, capacity: 100 }
workload: { requests: 2500, arrivals: poisson, rate_per_s: 200, reads_per_mille: 1000, keys: 1000 }
