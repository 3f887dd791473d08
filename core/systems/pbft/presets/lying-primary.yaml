preset:
  title: A lying primary and two rival requests
  description: >
    Two clients send one request each. The primary proposes one to two backups, and the other to the
    third, for the same sequence number. Only one proposal gets a quorum.
  watch: No two honest replicas execute different requests first.
  chapter: byzantine
  position: 330
  expects: { violated: [], answered: 2 }
  point:
    control: n

clients: 2
latency: { model: constant, ms: 40 }
workload: { requests: 1 }
script:
  - { do: corrupt, node: 0, behaviour: two-faced, split_clients: true }
