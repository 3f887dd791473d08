preset:
  title: >
    Scaling: one server cannot keep up
  description: >
    Fourteen requests arrive each second, and one core handles five. More servers (horizontal
    scaling) or more cores (vertical scaling) add capacity, but only more servers survive a crash.
  watch: Add servers or cores until no request fails.
  chapter: normal
  position: 10
  expects: { violated: [], answered: 26, views: 0 }
  point:
    control: n
    then: "n:2,n:3"

protocol: service
cast: { servers: 1 }
until_ms: 9000
latency: { model: constant, ms: 50 }
workload: { requests: 15, arrivals: even, rate_per_s: 14, work_ms: 200 }
settings: { demo: scaling, queue: 4, timeout_ms: 2000, probe_ms: 200, attempts: 2 }
