preset:
  title: A single system image
  description: >
    A user sends one request to several machines. The load balancer stands for a distributed
    operating system: it hides the machines behind a single system image.
  watch: Open the chart Layers, and take the load balancer away.
  chapter: normal
  position: 350
  expects: { violated: [], answered: 1, views: 0 }
  point:
    control: "balancers:0..1"
    chart: layers

protocol: service
cast: { servers: 3, clients: 1 }
latency: { model: constant, ms: 30 }
workload: { requests: 1, work_ms: 50 }
