preset:
  title: One hedged request
  description: >
    The first server is slow. After 50 ms without a result, the load balancer sends the same request
    to the second.
  watch: The second server answers first, and the late result is discarded.
  chapter: timing
  position: 490
  expects: { violated: [done-once], answered: 1, views: 0 }
  point:
    control: "hedge_ms:0..250"
    at_ms: 100
    sentence: >
      Server 1 has not replied after 50 ms, so the load balancer also asks server 2. The first
      result wins, at the cost of duplicate work.
    proof: >
      first(rule(name = hedge)).time_ms - first(sent(kind = dispatch, to = 1)).time_ms == 50 and
      first(delivered(kind = result)).from == 2 and response(time_ms <= at_ms) and count(rule(name =
      worked)) == 2
    view: spacetime

protocol: service
cast: { servers: 2, clients: 1 }
latency: { model: constant, ms: 10 }
workload: { requests: 1 }
settings: { speeds_per_mille: [50, 1000], hedge_ms: 50 }
