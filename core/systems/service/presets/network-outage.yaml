preset:
  title: The network is a single point of failure
  description: >
    The network between the clients and three healthy servers fails for 2 s. Every request needs it,
    so it is a single point of failure, and more servers would not help.
  watch: Requests fail for as long as the network is down, although no machine crashes.
  chapter: partitions
  position: 360
  expects: { violated: [], answered: 16, views: 0, drops: [partition] }
  point:
    control: "partition.duration:500..4000"

protocol: service
cast: { servers: 3, clients: 2 }
latency: { model: constant, ms: 30 }
workload: { requests: 12, arrivals: even, rate_per_s: 4, work_ms: 50 }
settings: { timeout_ms: 400 }
script:
  - { at_ms: 1200, until_ms: 3200, do: partition, groups: [[4, 5], [0, 1, 2, 3]] }
