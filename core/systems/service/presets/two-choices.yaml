preset:
  title: The power of two choices among four servers
  description: >
    The load balancer samples two random servers and picks the one with fewer outstanding requests.
  watch: The queues stay shorter than with the random policy.
  chapter: normal
  position: 410
  expects: { violated: [], answered: 100, views: 0 }
  point:
    control: policy
    at_ms: 1575
    sentence: >
      The load balancer samples two servers at random and picks the less loaded. That evens out the
      load without checking all four.
    proof: >
      scenario("settings.policy") == "two-choices" and min(count(delivered(to = 1, time_ms <=
      at_ms)) - count(work(node = 1, time_ms <= at_ms)), count(delivered(to = 2, time_ms <= at_ms))
      - count(work(node = 2, time_ms <= at_ms)), count(delivered(to = 3, time_ms <= at_ms)) -
      count(work(node = 3, time_ms <= at_ms)), count(delivered(to = 4, time_ms <= at_ms)) -
      count(work(node = 4, time_ms <= at_ms))) == 1 and max(response.latency_ms) < 300

protocol: service
cast: { servers: 4, clients: 1 }
latency: { model: constant, ms: 10 }
workload: { requests: 100, arrivals: even, rate_per_s: 32, work_ms: 100 }
settings: { policy: two-choices }
