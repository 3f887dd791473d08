preset:
  title: >
    Horizontal scaling: four servers, one queue
  description: >
    Horizontal scaling (scaling out) spreads the load over four normal servers, at 80 % utilization.
    Requests wait in one queue at the load balancer for the first idle server (M/M/4). The Erlang C
    formula gives a mean response time of 17.5 ms. If one server crashes, three remain.
  watch: The mean latency is near 17.5 ms, of which 10 ms is service time.
  chapter: normal
  position: 110
  expects: { violated: [], answered: 8000, views: 0 }
  point:
    control: policy
    at_ms: 10000
    sentence: >
      With one shared queue, a request waits only while all four servers are busy. The first to
      finish takes the next one.
    proof: >
      scenario("settings.policy") == "central" and count(delivered(kind = dispatch, time_ms <=
      at_ms)) - count(rule(name = worked, time_ms <= at_ms)) == 4 and scenario("cast.servers") == 4
      and count(delivered(kind = request, time_ms <= at_ms)) > count(sent(kind = dispatch, time_ms
      <= at_ms)) and first(sent(kind = dispatch, time_ms > at_ms)).to == first(sent(kind = result,
      time_ms > at_ms)).from

protocol: service
cast: { clients: 8 }
latency: { model: constant, ms: 0.1 }
workload: { requests: 1000, arrivals: poisson, rate_per_s: 320, work: exponential }
settings: { policy: central, timeout_ms: 60000 }
until_ms: 60000
