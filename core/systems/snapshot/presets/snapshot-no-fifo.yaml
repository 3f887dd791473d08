preset:
  title: Chandy-Lamport without FIFO channels
  description: >
    Without FIFO channels, a transfer overtakes the marker. Node 1 counts $10 that node 0 has
    counted too, so this is no consistent cut.
  watch: The snapshot records $210 of $200.
  chapter: beyond-the-bound
  position: 50
  counterpart: snapshot-never-occurred
  expects: { violated: [consistent-cut, conservation], answered: 0 }
  point:
    control: fifo
    at_ms: 50
    sentence: >
      Without FIFO channels, node 0's $10 overtakes its marker. Both nodes count that money, so the
      snapshot has $210 instead of $200.
    proof: >
      first(sent(kind = marker, from = 0)).time_ms < first(sent(kind = transfer, from = 0)).time_ms
      and first(delivered(kind = transfer, from = 0)).time_ms < first(delivered(kind = marker, from
      = 0)).time_ms and recorded_total == 210 and total == 200 and end_ms <= at_ms
    violation: true
    view: spacetime

protocol: snapshot
latency: { model: constant, ms: 10 }
nodes: 2
fifo: false
settings: { transfers: 0, snapshot_ms: 0 }
script:
  - { at_ms: 0, do: slow, from: 0, to: 1, kinds: [marker], extra_ms: 30 }
  - { at_ms: 0, do: snapshot, node: 0 }
  - { at_ms: 1, do: transfer, node: 0, to: 1, amount: 10 }
  - { at_ms: 2, do: transfer, node: 1, to: 0, amount: 20 }
