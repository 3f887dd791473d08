preset:
  title: Failover to a second provider
  description: >
    When the first provider times out, the servers call a second one (failover). Every request
    succeeds, some of them late.
  watch: The second provider replies while the first is down.
  chapter: crashes
  position: 290
  expects: { violated: [], answered: 500, views: 0, drops: [crashed] }
  point:
    control: "providers:1..2"
    at_ms: 2690
    sentence: >
      When a call to provider 5 times out, the server fails over to provider 6. The response is
      late, but no request fails.
    proof: >
      crashes_of(5, 5) == 1 and first(fault(name = crash)).time_ms < at_ms and first(fault(name =
      restart)).time_ms > at_ms and lost(kind = call, to = 5, time_ms <= at_ms) and sent(kind =
      call, to = 6, time_ms <= at_ms) and last(response(time_ms <= at_ms)).latency_ms > 200 and
      failed + degraded == 0
    messages: call

protocol: service
cast: { providers: 2 }
latency: { model: constant, ms: 1 }
workload: { requests: 125, arrivals: poisson, rate_per_s: 50 }
settings: { timeout_ms: 1000 }
script:
  - { at_ms: 2000, do: crash, node: 5 }
  - { at_ms: 6000, do: restart, node: 5 }
