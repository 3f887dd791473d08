preset:
  title: >
    Random load balancing: four queues
  description: >
    With random load balancing, each request joins the queue of a random server. Requests wait at
    one server while others are idle: the mean response time is 50 ms, against 17.5 ms with one
    central queue.
  watch: Queues build up at some servers while others are idle.
  chapter: normal
  position: 120
  expects: { violated: [], answered: 8000, views: 0 }
  point:
    control: policy
    at_ms: 9455
    sentence: >
      Random dispatch ignores the queues: requests wait at servers 2 and 3, while servers 1 and 4
      are idle.
    proof: >
      scenario("settings.policy") == "random" and count(delivered(to = 2, time_ms <= at_ms)) -
      count(work(node = 2, time_ms <= at_ms)) > 1 and count(delivered(to = 3, time_ms <= at_ms)) -
      count(work(node = 3, time_ms <= at_ms)) > 1 and count(delivered(to = 1, time_ms <= at_ms)) -
      count(work(node = 1, time_ms <= at_ms)) == 0 and count(delivered(to = 4, time_ms <= at_ms)) -
      count(work(node = 4, time_ms <= at_ms)) == 0

protocol: service
cast: { clients: 8 }
latency: { model: constant, ms: 0.1 }
workload: { requests: 1000, arrivals: poisson, rate_per_s: 320, work: exponential }
settings: { policy: random, timeout_ms: 60000 }
until_ms: 60000
