preset:
  title: Autoscaling during a load spike
  description: >
    The request rate quadruples for 20 s. With autoscaling (automatic horizontal scaling) the load
    balancer adds servers, but they take 3 s to boot. After the spike and a 5 s cooldown, it
    releases them.
  watch: Latency rises at once; new servers need 3 s before they help.
  chapter: timing
  position: 230
  expects: { violated: [], answered: { min: 5800, max: 6000 }, views: 0 }
  point:
    control: "boot_ms:0..6000"
    at_ms: 25000
    sentence: >
      The load spikes at 10 s, but new servers take 3 s to boot. Autoscaling lags behind, so latency
      climbs until they are ready.
    proof: >
      scenario("script.0.at_ms") == 10000 and scenario("settings.boot_ms") == 3000 and
      first(rule(name = ready)).time_ms > first(rule(name = grow)).time_ms + 3000 and
      max(response(time_ms < 10000).latency_ms) < 50 and near(largest(response, latency_ms).time_ms,
      first(rule(name = ready)).time_ms, 1000) and max(response.latency_ms) > 500 and
      max(response(time_ms > 16000, time_ms <= at_ms).latency_ms) < 50
    chart: latency-over-time

protocol: service
cast: { servers: 10, clients: 8 }
latency: { model: constant, ms: 1 }
workload: { requests: 750, arrivals: poisson, rate_per_s: 60 }
settings:
  timeout_ms: 60000
  scale_every_ms: 1000
  target: 40
  boot_ms: 3000
  cool_ms: 5000
  start_servers: 2
script:
  - { at_ms: 10000, until_ms: 30000, do: surge, per_mille: 4000 }
until_ms: 60000
