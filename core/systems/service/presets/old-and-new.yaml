preset:
  title: Round robin on heterogeneous servers
  description: >
    Two servers are three times as fast as the other two, but round robin gives each the same share
    of requests. The slow servers are overloaded, while the fast ones are idle half of the time.
  watch: Two queues grow for as long as requests arrive.
  chapter: timing
  position: 140
  expects: { violated: [], answered: 2800, views: 0 }
  point:
    control: policy
    at_ms: 7046
    sentence: >
      Round robin gives fast and slow servers equal shares. The slow ones fall ever further behind,
      while the fast ones are often idle.
    proof: >
      scenario("settings.policy") == "round-robin" and count(sent(to = 1)) == count(sent(to = 4))
      and count(delivered(to = 1, time_ms <= at_ms)) - count(work(node = 1, time_ms <= at_ms)) == 0
      and count(delivered(to = 2, time_ms <= at_ms)) - count(work(node = 2, time_ms <= at_ms)) == 0
      and count(delivered(to = 3, time_ms <= at_ms)) - count(work(node = 3, time_ms <= at_ms)) > 100
      and count(delivered(to = 4, time_ms <= at_ms)) - count(work(node = 4, time_ms <= at_ms)) > 100

protocol: service
cast: { clients: 8 }
latency: { model: constant, ms: 1 }
workload: { requests: 350, arrivals: poisson, rate_per_s: 280, work: exponential }
settings: { speeds_per_mille: [1500, 1500, 500, 500], timeout_ms: 60000 }
until_ms: 60000
