preset:
  title: Failover to a second load balancer
  description: >
    A second load balancer removes the single point of failure. One of the two crashes; its clients
    time out and switch to the other (failover), and every request succeeds.
  watch: Clients of the first load balancer time out once, then use the second.
  chapter: crashes
  position: 90
  counterpart: door-falls
  expects: { violated: [], answered: 48, views: 0, drops: [crashed] }
  point:
    control: "balancers:1..2"
    at_ms: 2362
    sentence: >
      Load balancer 0 has crashed. Its clients time out once and fail over to load balancer 1, so no
      request fails.
    proof: >
      crashes_of(0, 0) == 1 and count(rule(name = other-door, time_ms <= at_ms)) == 2 and
      distinct(rule(name = other-door).node) == retries and sent(kind = request, from = 6, to = 1)
      and sent(kind = request, from = 8, to = 1) and failed == 0
    messages: request

protocol: service
cast: { balancers: 2 }
workload: { requests: 12, gap_ms: 200 }
settings: { probe_ms: 150, timeout_ms: 500, attempts: 3 }
script:
  - { at_ms: 1650, do: crash, node: 0 }
