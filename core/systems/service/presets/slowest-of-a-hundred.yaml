preset:
  title: Fan-out amplifies tail latency
  description: >
    Each request fans out to 100 servers and waits for all of them. Only 1 % of replies are slow,
    but 63 % of requests wait for at least one: the servers' tail latency becomes the typical
    latency.
  watch: The median latency is 100 ms, although 99 % of replies take 1 ms.
  chapter: timing
  position: 240
  expects: { violated: [], answered: 200, views: 0 }
  point:
    control: "n:1..100"
    at_ms: 24979
    sentence: >
      Only 1 % of replies are slow, but a request waits for all 100 servers. So most requests are
      slow.
    proof: >
      scenario("cast.servers") == 100 and scenario("workload.slow_per_mille") == 10 and
      messages(dispatch) == 100 * asked and latency_p50_ms > 100
    chart: latencies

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
settings: { policy: fan-out }
until_ms: 60000
