preset:
  title: >
    Horizontal scaling: three servers
  description: >
    One server can handle 10 requests per second, but 24 arrive. The load balancer sends them to
    three servers in turn (round robin), and the client sees one service.
  watch: Two or three requests are processed at a time, and none waits.
  chapter: normal
  position: 400
  expects: { violated: [], answered: 60, views: 0 }
  point:
    control: "n:1..4"
    at_ms: 1019
    sentence: >
      Horizontal scaling: one server handles 10 requests per second, and 24 arrive. With three
      servers in turn, no request has to wait.
    proof: >
      scenario("cast.servers") == 3 and 1000 / scenario("workload.work_ms") == 10 and
      count(delivered(kind = dispatch, to = 1, time_ms <= at_ms)) - count(rule(name = worked, node =
      1, time_ms <= at_ms)) == 1 and count(delivered(kind = dispatch, to = 2, time_ms <= at_ms)) -
      count(rule(name = worked, node = 2, time_ms <= at_ms)) == 1 and count(delivered(kind =
      dispatch, to = 3, time_ms <= at_ms)) - count(rule(name = worked, node = 3, time_ms <= at_ms))
      == 1 and max(response.latency_ms) == 100 + 4 * 5

protocol: service
cast: { servers: 3, clients: 1 }
latency: { model: constant, ms: 5 }
workload: { requests: 60, arrivals: even, rate_per_s: 24, work_ms: 100 }
settings: { policy: round-robin }
