preset:
  title: Load balancing weighted by speed
  description: >
    Two servers are three times as fast as the other two. Load balancing is weighted by speed: each
    request goes to the server with the shortest expected delay, so none is overloaded.
  watch: The fast servers get most of the requests, and no queue keeps growing.
  chapter: timing
  position: 150
  expects: { violated: [], answered: 2800, views: 0 }
  point:
    control: policy
    at_ms: 7106
    sentence: >
      Each request goes where its expected delay is shortest. The fast servers take most of the
      load, so no queue keeps growing.
    proof: >
      scenario("settings.policy") == "fastest" and count(delivered(kind = dispatch, to = 1)) +
      count(delivered(kind = dispatch, to = 2)) > 0.8 * asked and latency_p99_ms < 100

protocol: service
cast: { clients: 8 }
latency: { model: constant, ms: 1 }
workload: { requests: 350, arrivals: poisson, rate_per_s: 280, work: exponential }
settings: { policy: fastest, speeds_per_mille: [1500, 1500, 500, 500], timeout_ms: 60000 }
until_ms: 60000
