preset:
  title: Two nodes start the same snapshot
  description: >
    Nodes 0 and 2 start the same Chandy-Lamport snapshot at once. Each node records only once, so
    there is still one marker for each channel, and one consistent cut.
  watch: Two channels have money in their state.
  chapter: normal
  position: 60
  counterpart: snapshot-lost-marker
  expects: { violated: [], answered: 0 }
  point:
    control: n
    at_ms: 20
    sentence: >
      Nodes 0 and 2 both start the snapshot. Each node records only once, so their markers merge
      into one consistent cut with the right total.
    proof: >
      rule(name = initiate, node = 0) and rule(name = initiate, node = 2) and count(reached(name =
      recorded)) == servers and snapshots == 1 and holds and recorded_total == total and end_ms <=
      at_ms
    view: spacetime

protocol: snapshot
latency: { model: constant, ms: 10 }
settings: { transfers: 0, snapshot_ms: 0 }
script:
  - { at_ms: 0, do: snapshot, node: 0 }
  - { at_ms: 0, do: snapshot, node: 2 }
  - { at_ms: 5, do: transfer, node: 1, to: 0, amount: 10 }
  - { at_ms: 6, do: transfer, node: 1, to: 2, amount: 20 }
