preset:
  title: >
    Single point of failure: the load balancer
  description: >
    The only load balancer crashes. All servers are up, yet no client gets a response. It is a
    single point of failure: one component whose crash stops the whole service.
  watch: Four idle servers, and clients that time out and give up.
  chapter: beyond-the-bound
  position: 80
  counterpart: two-doors
  expects:
    violated: [no-single-point]
    answered: { min: 4, max: 36 }
    views: 0
    drops: [crashed]
  point:
    control: "balancers:1..2"
    at_ms: 5020
    sentence: >
      Every server is up, yet no client can reach one. The only load balancer is a single point of
      failure.
    proof: >
      crashes_of(0, 0) == 1 and availability == 1 and not response(time_ms > 1750) and
      failure(time_ms <= at_ms) and violated(no-single-point)
    violation: true

protocol: service
workload: { requests: 12, gap_ms: 200 }
settings: { probe_ms: 150, timeout_ms: 500, attempts: 3 }
script:
  - { at_ms: 1650, do: crash, node: 0 }
