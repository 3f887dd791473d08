preset:
  title: A burst overflows a router's queue
  description: >
    A node sends eight messages faster than its router forwards them. Those that find the router's
    queue full are lost, and best-effort broadcast does not send them again.
  watch: Each message waits longer than the one before it, until the queue is full.
  chapter: omissions
  position: 30
  expects: { violated: [validity], answered: 0, drops: [router-queue-overflow] }
  point:
    control: omit.capacity

protocol: broadcast
nodes: 2
names: [Sender, Receiver]
until_ms: 220
latency: { model: constant, ms: 10 }
settings: { algorithm: best-effort, messages: 0 }
script:
  - { at_ms: 0, do: omit, node: 0, capacity: 2, service_ms: 24 }
  - { at_ms: 10, do: broadcast, node: 0 }
  - { at_ms: 20, do: broadcast, node: 0 }
  - { at_ms: 30, do: broadcast, node: 0 }
  - { at_ms: 40, do: broadcast, node: 0 }
  - { at_ms: 50, do: broadcast, node: 0 }
  - { at_ms: 60, do: broadcast, node: 0 }
  - { at_ms: 70, do: broadcast, node: 0 }
  - { at_ms: 80, do: broadcast, node: 0 }
