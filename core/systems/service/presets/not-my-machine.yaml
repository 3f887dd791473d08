preset:
  title: An external dependency fails
  description: >
    Every request depends on an external provider, which is down for 4 s. The servers time out and
    reject the requests. The dependency is a single point of failure: it limits the availability of
    the whole service.
  watch: All servers are healthy, yet requests fail.
  chapter: beyond-the-bound
  position: 260
  counterpart: with-a-default
  expects:
    violated: [no-single-point]
    answered: { min: 250, max: 330 }
    views: 0
    drops: [crashed]
  point:
    control: "providers:1..2"
    at_ms: 3000
    sentence: >
      All servers are healthy, yet requests fail: each needs the crashed provider. A service is at
      most as available as what it depends on.
    proof: >
      crashes_of(5, 5) == 1 and first(fault(name = crash)).time_ms < at_ms and first(fault(name =
      restart)).time_ms > at_ms and availability == 1 and rule(name = no-provider, time_ms <= at_ms)
      and not response(time_ms > 2100, time_ms <= at_ms)

protocol: service
cast: { providers: 1 }
latency: { model: constant, ms: 1 }
workload: { requests: 125, arrivals: poisson, rate_per_s: 50 }
settings: { timeout_ms: 1000, breaker: 0 }
script:
  - { at_ms: 2000, do: crash, node: 5 }
  - { at_ms: 6000, do: restart, node: 5 }
