preset:
  title: >
    Network operating system: one busy user
  description: >
    One client has more work than a server can do. As in a network operating system, it sends all of
    it to one server by name, while the others stay idle.
  watch: Add a load balancer, which picks the servers as a distributed operating system would.
  chapter: normal
  position: 340
  expects: { violated: [], answered: 10, views: 0 }
  point:
    control: "balancers:0..1"

protocol: service
cast: { balancers: 0, servers: 3, clients: 1 }
latency: { model: constant, ms: 30 }
workload: { requests: 18, arrivals: even, rate_per_s: 12, work_ms: 230 }
settings: { queue: 3, timeout_ms: 4000 }
