preset:
  title: Hedged requests cut tail latency
  description: >
    Each request fans out to 100 servers. For every reply still missing after 10 ms, the load
    balancer sends a hedged request, a duplicate, to another server. The first result wins, and only
    about 3 % of requests are slow instead of 63 %.
  watch: About 1 % more messages, and hardly any slow requests.
  chapter: timing
  position: 250
  expects: { violated: [done-once], answered: 200, views: 0 }
  point:
    control: "n:1..100"
    at_ms: 24978
    sentence: With hedging, a second server is asked after 10 ms. Only 3 % of requests remain slow.
    proof: >
      scenario("settings.hedge_ms") == 10 and near(hedges / (scenario("cast.servers") * asked),
      0.01, 0.002) and count(response(latency_ms >= 100)) / asked == 0.03
    chart: latencies
    twin: slowest-of-a-hundred

protocol: service
cast: { servers: 100 }
latency: { model: constant, ms: 1 }
workload:
  requests: 50
  arrivals: even
  rate_per_s: 8
  work: two-point
  work_ms: 1
  slow_ms: 100
  slow_per_mille: 10
settings: { policy: fan-out, hedge_ms: 10 }
until_ms: 60000
