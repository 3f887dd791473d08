preset:
  title: A load balancer with health checks
  description: >
    Clients address a load balancer and see one system. One server crashes: it misses three health
    checks and is taken out of rotation, and a retry reaches another server.
  watch: Some responses are late, but no request fails.
  chapter: crashes
  position: 70
  expects: { violated: [], answered: 48, views: 0, drops: [crashed] }
  point:
    control: "attempts:1..3"
    at_ms: 2050
    sentence: >
      Server 2 misses its health checks, so the load balancer takes it out of rotation. Retries go
      to other servers, and no request fails.
    proof: >
      lost(kind = probe, to = 2) and rule(name = out, time_ms <= at_ms) and rule(name = again,
      time_ms <= at_ms) and not sent(kind = dispatch, to = 2, time_ms > first(rule(name =
      out)).time_ms) and failed == 0

protocol: service
workload: { requests: 12, gap_ms: 200 }
settings: { probe_ms: 150, timeout_ms: 500, attempts: 3 }
script:
  - { at_ms: 1500, do: crash, node: 2 }
