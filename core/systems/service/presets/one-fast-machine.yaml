preset:
  title: >
    Vertical scaling: one server at 80 % utilization
  description: >
    Vertical scaling (scaling up) makes one server four times as fast. At 80 % utilization, the mean
    response time is 12.5 ms, queueing included. That beats four normal servers, but the one server
    is a single point of failure.
  watch: The mean latency is near 12.5 ms; the 99th percentile is several times that.
  chapter: normal
  position: 100
  expects: { violated: [], answered: 8000, views: 0 }
  point:
    control: "rate_per_s:100..390"
    at_ms: 26425
    sentence: >
      The fast server needs 2.5 ms per request. At 80 % utilization, queueing raises the mean
      latency to about five times that.
    proof: >
      scenario("cast.servers") == 1 and scenario("workload.work_ms") * 1000 / 4000 == 2.5 and 320 *
      2.5 / 1000 == 0.8 and near(latency_mean_ms / 2.5, 5, 0.3)
    chart: latencies

protocol: service
cast: { servers: 1, clients: 8 }
latency: { model: constant, ms: 0.1 }
workload: { requests: 1000, arrivals: poisson, rate_per_s: 320, work: exponential }
settings: { speeds_per_mille: 4000, timeout_ms: 60000 }
until_ms: 60000
