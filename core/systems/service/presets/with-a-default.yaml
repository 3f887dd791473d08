preset:
  title: Graceful degradation with a fallback
  description: >
    When the provider times out, the servers send a fallback response, such as yesterday's price or
    an empty list. This is graceful degradation: no request is rejected, but each waits for the
    timeout first.
  watch: Fallback responses, each 200 ms late.
  chapter: crashes
  position: 270
  counterpart: not-my-machine
  expects: { violated: [], answered: { min: 250, max: 330 }, views: 0, drops: [crashed] }
  point:
    control: fallback
    at_ms: 3000
    sentence: >
      With the provider down, the servers send a fallback instead of failing. But each request first
      waits out the 200 ms timeout.
    proof: >
      crashes_of(5, 5) == 1 and first(fault(name = crash)).time_ms < at_ms and first(fault(name =
      restart)).time_ms > at_ms and rule(name = fall-back, time_ms <= at_ms) and failed == 0 and
      degraded > 0 and min(failure.latency_ms) > 200 and scenario("settings.call_timeout_ms") == 200

protocol: service
cast: { providers: 1 }
latency: { model: constant, ms: 1 }
workload: { requests: 125, arrivals: poisson, rate_per_s: 50 }
settings: { timeout_ms: 1000, breaker: 0, fallback: true }
script:
  - { at_ms: 2000, do: crash, node: 5 }
  - { at_ms: 6000, do: restart, node: 5 }
