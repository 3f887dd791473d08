preset:
  title: The power of two choices
  description: >
    The load balancer samples two random servers and picks the one with fewer outstanding requests.
    This is the power of two choices: the mean response time drops from 50 ms, with one random
    choice, to about 20 ms.
  watch: Of 40 queues, hardly any holds more than two or three requests.
  chapter: normal
  position: 130
  expects: { violated: [], answered: 16000, views: 0 }
  point:
    control: policy
    at_ms: 3000
    sentence: >
      Each request joins the less loaded of two random servers. That one comparison keeps all 40
      queues short, even at 80 % utilization.
    proof: >
      scenario("settings.policy") == "two-choices" and scenario("cast.servers") == 40 and 3200 *
      scenario("workload.work_ms") / 1000 / scenario("cast.servers") == 0.8 and in_system /
      scenario("cast.servers") < 2 and latency_p99_ms < 80
    chart: queues

protocol: service
cast: { servers: 40, clients: 8 }
latency: { model: constant, ms: 0.1 }
workload: { requests: 2000, arrivals: poisson, rate_per_s: 3200, work: exponential }
settings: { policy: two-choices, timeout_ms: 60000 }
until_ms: 60000
