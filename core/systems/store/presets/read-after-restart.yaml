preset:
  title: A stale read after a restart
  description: >
    Three replicas store x = 1. Replica 0 is down while the client writes x = 2, and then restarts.
    With R = 1, its reply alone answers the next read, which is stale.
  watch: The restarted replica still has the old value, and does not know it.
  chapter: beyond-the-bound
  position: 30
  expects: { violated: [fresh, atomic], answered: 3, views: 0, drops: [crashed] }
  point:
    control: r

protocol: store
clients: 1
latency: { model: constant, ms: 40 }
settings: { r: 1, w: 2, stamp: own }
workload: { requests: 0 }
script:
  - { at_ms: 0, do: write, client: 3, key: x, value: 1 }
  - { at_ms: 120, do: crash, node: 0 }
  - { at_ms: 160, do: write, client: 3, key: x, value: 2 }
  - { at_ms: 280, do: restart, node: 0 }
  - { at_ms: 320, do: read, client: 3, key: x }
