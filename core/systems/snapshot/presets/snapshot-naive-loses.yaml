preset:
  title: A naive snapshot loses money
  description: >
    The naive algorithm asks each node for its balance while $10 is in flight. That happens to be a
    consistent cut, but without channel state the money is missing.
  watch: The snapshot records $290 of $300.
  chapter: beyond-the-bound
  position: 90
  counterpart: snapshot-in-flight
  expects: { violated: [conservation], answered: 0 }
  point:
    control: algorithm
    at_ms: 15
    sentence: >
      Node 0 records before the $10 arrives, and node 1 after it has left. Without channel state,
      the snapshot has $290 instead of $300.
    proof: >
      first(sent(kind = transfer, from = 1)).time_ms < first(reached(name = recorded, node =
      1)).time_ms and first(delivered(kind = transfer, to = 0)).time_ms > first(reached(name =
      recorded, node = 0)).time_ms and recorded_in_channels == 0 and recorded_total == 290 and total
      == 300 and end_ms <= at_ms
    violation: true
    view: spacetime

protocol: snapshot
latency: { model: constant, ms: 10 }
settings: { algorithm: naive, transfers: 0, snapshot_ms: 0 }
script:
  - { at_ms: 0, do: transfer, node: 1, to: 0, amount: 10 }
  - { at_ms: 5, do: snapshot, node: 0 }
