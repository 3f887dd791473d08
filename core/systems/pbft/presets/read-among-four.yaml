preset:
  title: No stale read among four replicas
  description: >
    Replica 2 misses the write of B, and a Byzantine replica answers a read with the old value A.
    Those two are no quorum of three, so the client asks again, and gets B.
  watch: Two replies have A and two have B, until replica 2 has caught up.
  chapter: byzantine
  position: 475
  counterpart: read-among-three
  expects: { violated: [], answered: 3, views: 0 }
  point:
    control: "n:3..4"

latency: { model: constant, ms: 40 }
workload: { requests: 0 }
settings: { read_only: true, client_timeout_ms: 250 }
script:
  - { do: corrupt, node: 1, behaviour: corrupt-reply, result: old-value }
  - { do: write, key: x, value: A }
  - { at_ms: 250, until_ms: 550, do: cut, to: 2 }
  - { at_ms: 300, do: write, key: x, value: B }
  - { at_ms: 600, do: read, key: x }
