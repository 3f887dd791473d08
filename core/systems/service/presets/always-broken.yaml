preset:
  title: High availability from unreliable machines
  description: >
    Each of 30 machines has a mean time to failure (MTTF) of 30 s and a mean time to repair (MTTR)
    of 3 s. About one crashes per second, and all are up only about 6 % of the time. Redundancy,
    health checks and retries still give the service high availability.
  watch: Machines crash and restart, while responses keep arriving.
  chapter: crashes
  position: 300
  expects: { violated: [done-once], answered: { min: 1900, max: 2000 }, views: 0, drops: [crashed] }
  point:
    control: "attempts:1..6"
    at_ms: 60000
    sentence: >
      With 30 machines, there is hardly a moment when all are up. Health checks and retries route
      around the crashes, so no request fails.
    proof: >
      servers == 30 and uptime(30, 0, 29) < 0.15 and rule(name = out) and retries > 0 and failed ==
      0
    chart: uptime

protocol: service
cast: { balancers: 2, servers: 28 }
latency: { model: constant, ms: 1 }
workload: { requests: 500, arrivals: poisson, rate_per_s: 40 }
settings: { probe_ms: 200, timeout_ms: 200, attempts: 6 }
script:
  - { do: wear, mttf_ms: 30000, mttr_ms: 3000 }
until_ms: 60000
