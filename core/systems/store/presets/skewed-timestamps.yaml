preset:
  title: Last write wins with clock skew
  description: >
    Versions are timestamps from the clients' clocks, as in Cassandra, and one clock is 500 ms
    ahead. Its client writes x = 1, and 200 ms later another writes x = 2. Under last write wins,
    the replicas acknowledge the later write but discard it: clock skew gave it the lower timestamp.
  watch: The read returns x = 1, although x = 2 was written later.
  chapter: beyond-the-bound
  position: 110
  expects: { violated: [fresh, atomic, kept], answered: 3, views: 0 }
  point:
    control: stamp

protocol: store
clients: 2
latency: { model: constant, ms: 10 }
settings: { stamp: clock }
workload: { requests: 0 }
script:
  - { at_ms: 0, do: set-clock, node: 3, offset_ms: 500 }
  - { at_ms: 100, do: request, client: 3, read: false }
  - { at_ms: 300, do: request, client: 4, read: false }
  - { at_ms: 500, do: request, client: 4, read: true }
