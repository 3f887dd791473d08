preset:
  title: Availability of two unreliable servers
  description: >
    Each server runs for 4.5 s on average (MTTF) and is repaired in 0.5 s (MTTR), so it is up 90 %
    of the time in the long run. At least one of the two is up 99 % of the time.
  watch: Machines crash and restart, while responses keep arriving.
  chapter: crashes
  position: 500
  expects: { violated: [], answered: 40, views: 0 }
  point:
    control: "attempts:1..3"
    at_ms: 20000
    sentence: >
      Both servers crash repeatedly, but here never at the same time. A retry reaches the other one,
      so no request fails.
    proof: >
      scenario("cast.servers") == 2 and crashes_of(1, 1) > 1 and crashes_of(2, 2) > 1 and uptime(1,
      1, 2) == 1 and retries > 0 and failed == 0
    chart: uptime

protocol: service
cast: { servers: 2, clients: 1 }
latency: { model: constant, ms: 10 }
workload: { requests: 40, arrivals: even, rate_per_s: 2, work_ms: 10 }
settings: { timeout_ms: 100, attempts: 3 }
script:
  - { do: wear, node: 1, mttf_ms: 4500, mttr_ms: 500 }
  - { do: wear, node: 2, mttf_ms: 4500, mttr_ms: 500 }
until_ms: 20000
