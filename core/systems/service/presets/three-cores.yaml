preset:
  title: >
    Vertical scaling: three cores
  description: >
    One core can handle 10 requests per second, but 24 arrive. With three cores, a single server
    keeps up.
  watch: Two or three requests are processed at a time, and none waits.
  chapter: normal
  position: 390
  expects: { violated: [], answered: 60, views: 0 }
  point:
    control: "cores:1..4"
    at_ms: 1019
    sentence: >
      Vertical scaling: one core handles 10 requests per second, and 24 arrive. With three cores, no
      request has to wait.
    proof: >
      scenario("settings.cores") == 3 and 1000 / scenario("workload.work_ms") == 10 and
      count(delivered(kind = dispatch, to = 1, time_ms <= at_ms)) - count(rule(name = worked, node =
      1, time_ms <= at_ms)) == 3 and max(response.latency_ms) == 100 + 4 * 5

protocol: service
cast: { servers: 1, clients: 1 }
latency: { model: constant, ms: 5 }
workload: { requests: 60, arrivals: even, rate_per_s: 24, work_ms: 100 }
settings: { cores: 3 }
