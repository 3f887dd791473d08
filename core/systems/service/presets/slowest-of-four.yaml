preset:
  title: >
    Tail latency: fan-out to four servers
  description: >
    Each request waits for four servers. One reply in ten is slow, so about one request in three is
    slow.
  watch: The median latency is 50 ms, but the 99th percentile is 340 ms.
  chapter: timing
  position: 480
  expects: { violated: [], answered: 20, views: 0 }
  point:
    control: "wait_for:1..4"
    at_ms: 1200
    sentence: >
      Three servers have long since replied, but the request needs all four. A fan-out is as slow as
      its slowest server.
    proof: >
      scenario("settings.policy") == "fan-out" and count(delivered(to = 3, time_ms <= at_ms)) -
      count(work(node = 3, time_ms <= at_ms)) == 1 and count(delivered(kind = dispatch, time_ms <=
      at_ms)) - count(rule(name = worked, time_ms <= at_ms)) == 1 and messages(dispatch) == 4 *
      asked and first(response(time_ms > at_ms)).latency_ms > 300

protocol: service
cast: { servers: 4, clients: 1 }
latency: { model: constant, ms: 10 }
workload:
  requests: 20
  arrivals: even
  rate_per_s: 2
  work_ms: 10
  work: two-point
  slow_ms: 300
  slow_per_mille: 100
settings: { policy: fan-out }
