preset:
  title: Autoscaling from one server to three
  description: >
    The request rate quadruples for 4 s. The load balancer starts two more servers, and releases
    them after the spike.
  watch: The first server's queue grows while the others boot.
  chapter: timing
  position: 430
  expects: { violated: [], answered: 130, views: 0 }
  point:
    control: "boot_ms:0..3000"
    at_ms: 3750
    sentence: >
      The load has quadrupled, so autoscaling starts two more servers. Until they have booted, the
      queue at server 1 keeps growing.
    proof: >
      scenario("script.0.per_mille") == 4000 and count(sent(kind = start, time_ms <= at_ms)) == 2
      and not rule(name = ready, time_ms <= at_ms) and count(delivered(kind = dispatch, to = 1,
      time_ms <= at_ms)) - count(rule(name = worked, node = 1, time_ms <= at_ms)) > 10

protocol: service
cast: { servers: 3, clients: 1 }
latency: { model: constant, ms: 10 }
workload: { requests: 130, arrivals: even, rate_per_s: 5, work_ms: 100 }
settings: { timeout_ms: 10000, scale_every_ms: 1000, target: 8, boot_ms: 1000, cool_ms: 2000 }
script:
  - { at_ms: 2000, until_ms: 6000, do: surge, per_mille: 4000 }
until_ms: 15000
