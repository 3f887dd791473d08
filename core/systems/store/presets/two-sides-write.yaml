preset:
  title: >
    Split brain: both sides accept a write
  description: >
    A network partition leaves one client on each side. With a write quorum of one, both sides
    confirm a write that the other never sees. With a majority, only one side can.
  watch: The replicas end with different values, and both clients have a confirmation.
  chapter: partitions
  position: 150
  expects: { violated: [], answered: 2, views: 0, drops: [partition] }
  point:
    control: w

protocol: store
clients: 2
latency: { model: constant, ms: 40 }
settings: { w: 1, stamp: own, timeout_ms: 300 }
workload: { requests: 0 }
script:
  - { at_ms: 0, do: partition, groups: [[0, 1, 3], [2, 4]] }
  - { at_ms: 100, do: write, client: 3, key: x, value: 1 }
  - { at_ms: 300, do: write, client: 4, key: x, value: 2 }
