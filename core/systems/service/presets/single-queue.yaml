preset:
  title: Utilization of a single server
  description: >
    On average 8 requests arrive per second, and each takes 100 ms: a utilization of 80 %. By
    Little's law, the mean number of outstanding requests is the throughput times the mean latency.
  watch: A queue forms although the server is sometimes idle.
  chapter: normal
  position: 380
  expects: { violated: [], answered: 100, views: 0 }
  point:
    control: "rate_per_s:1..12"
    at_ms: 6690
    sentence: >
      The server can handle 10 requests per second and gets 8 on average. A queue still forms,
      because random arrivals come in bursts.
    proof: >
      scenario("cast.servers") == 1 and 1000 / scenario("workload.work_ms") == 10 and
      scenario("workload.rate_per_s") == 8 and scenario("workload.arrivals") == "poisson" and
      count(delivered(kind = dispatch, to = 1, time_ms <= at_ms)) - count(rule(name = worked, node =
      1, time_ms <= at_ms)) > 3

protocol: service
cast: { servers: 1, clients: 1 }
latency: { model: constant, ms: 10 }
workload: { requests: 100, arrivals: poisson, rate_per_s: 8, work_ms: 100 }
settings: { timeout_ms: 10000 }
