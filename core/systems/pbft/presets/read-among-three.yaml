preset:
  title: A stale read among three replicas
  description: >
    Replica 2 misses the write of B, and a Byzantine replica answers a read with the old value A.
    Those two are a quorum, which shares no honest replica with the quorum of the write.
  watch: The client gets two equal replies, and both have the old value.
  chapter: beyond-the-bound
  position: 505
  counterpart: read-among-four
  expects: { violated: [reads], answered: 3, views: 0 }
  point:
    control: none
    twin: read-among-four

nodes: 3
latency: { model: constant, ms: 40 }
workload: { requests: 0 }
settings: { read_only: true, client_timeout_ms: 250 }
script:
  - { do: corrupt, node: 1, behaviour: corrupt-reply, result: old-value }
  - { do: write, key: x, value: A }
  - { at_ms: 250, until_ms: 550, do: cut, to: 2 }
  - { at_ms: 300, do: write, key: x, value: B }
  - { at_ms: 600, do: read, key: x }
