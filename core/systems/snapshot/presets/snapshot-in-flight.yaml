preset:
  title: A transfer in flight
  description: >
    Node 0 starts a Chandy-Lamport snapshot while $10 is on its way to it. That money is in neither
    recorded balance. It arrives before the marker on its channel, so it becomes channel state, and
    the total is right.
  watch: The cut in the diagram crosses the transfer.
  chapter: normal
  position: 10
  counterpart: snapshot-naive-loses
  expects: { violated: [], answered: 0 }
  point:
    control: algorithm

protocol: snapshot
latency: { model: constant, ms: 10 }
settings: { transfers: 0, snapshot_ms: 0 }
script:
  - { at_ms: 0, do: transfer, node: 1, to: 0, amount: 10 }
  - { at_ms: 5, do: snapshot, node: 0 }
