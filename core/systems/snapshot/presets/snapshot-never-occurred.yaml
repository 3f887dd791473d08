preset:
  title: A recorded state that never occurred
  description: >
    The snapshot records $100 at node 0 and $80 at node 1, with $20 in flight. The system was never
    in that state: node 0 paid before node 1 did. It is still a consistent cut, because the two
    payments were concurrent.
  watch: The transfer from node 0 waits behind the slow marker on its FIFO channel.
  chapter: timing
  position: 40
  counterpart: snapshot-no-fifo
  expects: { violated: [], answered: 0 }
  point:
    control: fifo
    at_ms: 50
    sentence: >
      The snapshot has node 1's payment, but not node 0's earlier one. That state never occurred,
      yet it is consistent: the payments were concurrent.
    proof: >
      first(sent(kind = transfer, from = 0)).time_ms < first(sent(kind = transfer, from =
      1)).time_ms and first(reached(name = recorded, node = 0)).time_ms < first(sent(kind =
      transfer, from = 0)).time_ms and first(reached(name = recorded, node = 1)).time_ms >
      first(sent(kind = transfer, from = 1)).time_ms and first(delivered(kind = transfer)).time_ms >
      last(sent(kind = transfer)).time_ms and holds and end_ms <= at_ms
    view: spacetime

protocol: snapshot
latency: { model: constant, ms: 10 }
nodes: 2
settings: { transfers: 0, snapshot_ms: 0 }
script:
  - { at_ms: 0, do: slow, from: 0, to: 1, kinds: [marker], extra_ms: 30 }
  - { at_ms: 0, do: snapshot, node: 0 }
  - { at_ms: 1, do: transfer, node: 0, to: 1, amount: 10 }
  - { at_ms: 2, do: transfer, node: 1, to: 0, amount: 20 }
