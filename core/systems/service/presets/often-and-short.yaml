preset:
  title: >
    99.9 % availability: frequent short outages
  description: >
    This server crashes every 2 s on average (MTTF) and is repaired in 2 ms (MTTR). Its availability
    is 99.9 %, but its reliability is low: it practically never survives a minute.
  watch: About 30 crashes, each too short to lose many requests.
  chapter: crashes
  position: 310
  expects: { violated: [], answered: { min: 2800, max: 3000 }, views: 0, drops: [crashed] }
  point:
    control: "wear.mttr:2..200"
    at_ms: 60000
    sentence: >
      Quick repairs give 99.9 % availability. But with 34 crashes in a minute, reliability is low.
    proof: crashes == 34 and end_ms == 60000 and near(availability, 0.999, 0.0005)
    chart: uptime

protocol: service
cast: { balancers: 0, servers: 1 }
latency: { model: constant, ms: 1 }
workload: { requests: 750, arrivals: even, rate_per_s: 50, work_ms: 1 }
settings: { policy: by-name }
script:
  - { do: wear, node: 0, mttf_ms: 2000, mttr_ms: 2 }
until_ms: 60000
