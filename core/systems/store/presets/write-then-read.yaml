preset:
  title: A quorum write, then a quorum read
  description: >
    One client writes x and then reads it, twice. Each operation waits for two of the three
    replicas. Writes reach replica 0 late, but every read quorum includes a replica with the new
    value.
  watch: Replica 0 replies with a stale copy, and the read still returns the latest value.
  chapter: timing
  position: 10
  expects: { violated: [], answered: 4, views: 0 }
  point:
    control: r

protocol: store
clients: 1
latency: { model: constant, ms: 40 }
workload: { requests: 0 }
script:
  - { at_ms: 0, do: slow, from: 3, to: 0, kinds: [write], extra_ms: 200 }
  - { at_ms: 0, do: request, client: 3, read: false }
  - { at_ms: 200, do: request, client: 3, read: true }
  - { at_ms: 400, do: request, client: 3, read: false }
  - { at_ms: 600, do: request, client: 3, read: true }
