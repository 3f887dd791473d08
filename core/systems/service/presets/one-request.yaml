preset:
  title: One request, and its reply
  description: >
    A client sends a request to a server, and waits for the reply. The two share no memory, so the
    client pays the latency twice.
  watch: Raise the latency, and the client waits twice that much longer.
  chapter: normal
  position: 330
  expects: { violated: [], answered: 1, views: 0 }
  point:
    control: "latency:40..200"
    view: spacetime

protocol: service
cast: { balancers: 0, servers: 1, clients: 1 }
latency: { model: constant, ms: 50 }
workload: { requests: 1, work_ms: 20 }
settings: { policy: by-name }
