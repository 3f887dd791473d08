preset:
  title: >
    99.9 % availability: rare long outages
  description: >
    This server crashes every 200 s on average (MTTF) and is repaired in 200 ms (MTTR). Its
    availability is also 99.9 %, but its reliability is higher: three minutes in four pass without a
    crash. Each outage loses about 10 requests.
  watch: >
    Most one-minute runs have no crash: same availability, different reliability.
  chapter: crashes
  position: 320
  expects: { violated: [], answered: { min: 2800, max: 3000 }, views: 0 }
  point:
    control: none
    at_ms: 60000
    sentence: >
      Rare, long outages give 99.9 % availability in the long run, and most minutes have no crash.
    proof: >
      scenario("script.0.mttf_ms") == 200000 and near(200000 / (200000 +
      scenario("script.0.mttr_ms")), 0.999, 0.0001) and crashes == 0 and end_ms == 60000
    chart: uptime
    twin: often-and-short

protocol: service
cast: { balancers: 0, servers: 1 }
latency: { model: constant, ms: 1 }
workload: { requests: 750, arrivals: even, rate_per_s: 50, work_ms: 1 }
settings: { policy: by-name }
script:
  - { do: wear, node: 0, mttf_ms: 200000, mttr_ms: 200 }
until_ms: 60000
