preset:
  title: >
    Availability: servers keep crashing
  description: >
    A server runs for 4 s on average, and takes 2 s to repair. With more servers, crashes become
    more frequent and outages rarer. The load balancer remains a single point of failure.
  watch: >
    Add servers: more of them crash, yet fewer requests fail.
  chapter: crashes
  position: 20
  expects: { violated: [], answered: { min: 45, max: 105 }, views: 0 }
  point:
    control: n
    then: "n:2,n:4"

protocol: service
cast: { servers: 1 }
seed: 5
until_ms: 42000
latency: { model: constant, ms: 20 }
workload: { requests: 30, arrivals: even, rate_per_s: 3, work_ms: 50 }
settings: { demo: availability, timeout_ms: 400, probe_ms: 200, fall: 1, rise: 1, attempts: 2 }
script:
  - { at_ms: 200, do: wear, mttf_ms: 4000, mttr_ms: 2000, main_role: true }
