preset:
  title: Equal availability, different reliability
  description: >
    One server has an MTTF of 4.5 s and an MTTR of 0.5 s. The other crashes once in the minute, for
    6 s. Each has an availability of 90 %, but the second has the higher reliability.
  watch: Many short outages on one strip, and a long one on the other.
  chapter: crashes
  position: 370
  expects: { violated: [], answered: { min: 90, max: 120 }, views: 0, drops: [crashed] }
  point:
    control: "wear.mttr:50..1400"

protocol: service
cast: { balancers: 0, servers: 2, clients: 2 }
seed: 35
until_ms: 60000
latency: { model: constant, ms: 10 }
workload: { requests: 60, arrivals: even, rate_per_s: 2, work_ms: 10 }
settings: { policy: by-name, timeout_ms: 100 }
script:
  - { do: wear, node: 0, mttf_ms: 4500, mttr_ms: 500 }
  - { at_ms: 45200, do: crash, node: 1 }
  - { at_ms: 51200, do: restart, node: 1 }
