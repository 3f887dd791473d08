preset:
  title: A naive snapshot creates money
  description: >
    Node 1 records its balance and then pays node 2, which the request to record has not reached
    yet. The snapshot has a receipt without its sending, so it is no consistent cut.
  watch: The snapshot records $310 of $300.
  chapter: beyond-the-bound
  position: 100
  counterpart: snapshot-in-flight
  expects: { violated: [consistent-cut, conservation], answered: 0 }
  point:
    control: algorithm
    at_ms: 60
    sentence: >
      Node 1 pays $10 after recording, and node 2 receives it before recording. This inconsistent
      cut counts the money twice: $310 instead of $300.
    proof: >
      first(sent(kind = transfer, from = 1)).time_ms > first(reached(name = recorded, node =
      1)).time_ms and first(delivered(kind = transfer, to = 2)).time_ms < first(reached(name =
      recorded, node = 2)).time_ms and violated(consistent-cut) and recorded_total == 310 and total
      == 300 and end_ms <= at_ms
    violation: true
    view: spacetime

protocol: snapshot
latency: { model: constant, ms: 10 }
settings: { algorithm: naive, transfers: 0, snapshot_ms: 0 }
script:
  - { at_ms: 0, do: slow, from: 0, to: 2, kinds: [record], extra_ms: 50 }
  - { at_ms: 0, do: snapshot, node: 0 }
  - { at_ms: 15, do: transfer, node: 1, to: 2, amount: 10 }
