preset:
  title: A marker is lost
  description: >
    The channel from node 0 to node 2 fails. A Chandy-Lamport snapshot needs a marker on every
    channel and never retransmits one, so it does not terminate.
  watch: Node 2 records the channel from node 0 forever.
  chapter: omissions
  position: 80
  counterpart: snapshot-two-initiators
  expects: { violated: [termination], answered: 0 }
  point:
    control: none
    at_ms: 30
    sentence: >
      The marker from node 0 to node 2 was lost, and nobody resends it. So node 2 records that
      channel forever, and the snapshot never completes.
    proof: >
      lost(kind = marker, from = 0, to = 2, time_ms < at_ms) and count(sent(kind = marker, from =
      0)) == 1 and not reached(name = complete, node = 2) and violated(termination)
    violation: true
    nodes: [0, 2]

protocol: snapshot
latency: { model: constant, ms: 10 }
settings: { transfers: 0, snapshot_ms: 0 }
script:
  - { at_ms: 0, do: cut, from: 0, to: 2 }
  - { at_ms: 0, do: snapshot, node: 0 }
