preset:
  title: A circuit breaker fails fast
  description: >
    After 5 consecutive timeouts a server's circuit breaker opens: for 1 s it skips the provider and
    sends the fallback at once. Then the breaker is half open, and lets one trial call through.
  watch: Fallbacks are as fast as normal responses, except for the first ones and the trial calls.
  chapter: crashes
  position: 280
  expects: { violated: [], answered: { min: 250, max: 330 }, views: 0, drops: [crashed] }
  point:
    control: "breaker:0..10"
    at_ms: 3500
    sentence: >
      After 5 timeouts in a row, each server's circuit breaker opens. It stops calling the crashed
      provider and sends the fallback at once.
    proof: >
      crashes_of(5, 5) == 1 and first(fault(name = crash)).time_ms < at_ms and first(fault(name =
      restart)).time_ms > at_ms and scenario("settings.breaker") == 5 and distinct(rule(name = open,
      time_ms <= at_ms).node) == scenario("cast.servers") and not sent(kind = call, time_ms > 2800,
      time_ms <= at_ms) and last(failure(time_ms <= at_ms)).latency_ms < 20 and failed == 0

protocol: service
cast: { providers: 1 }
latency: { model: constant, ms: 1 }
workload: { requests: 125, arrivals: poisson, rate_per_s: 50 }
settings: { timeout_ms: 1000, fallback: true }
script:
  - { at_ms: 2000, do: crash, node: 5 }
  - { at_ms: 6000, do: restart, node: 5 }
