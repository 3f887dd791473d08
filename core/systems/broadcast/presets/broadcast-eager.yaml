preset:
  title: Reliable broadcast by eager relay
  description: >
    Node 0 crashes in the middle of a broadcast. In eager reliable broadcast, every node relays a
    message when it first receives it, so node 2 gets it from node 1. The price is n(n − 1) messages
    for each broadcast.
  watch: Node 2 delivers 0.1 at 20 ms, after the sender has crashed.
  chapter: crashes
  position: 20
  counterpart: broadcast-sender-crash
  expects: { violated: [], answered: 0 }
  point:
    control: algorithm
    at_ms: 15
    sentence: >
      Node 0 crashed after reaching only node 1. But each node relays what it first receives, so
      node 2 gets the message too.
    proof: >
      fault(name = crash, time_ms < at_ms) and lost(kind = data, to = 2) and rule(name = relay, node
      = 1, time_ms < at_ms) and delivered(kind = relay, from = 1, to = 2) and reached(name =
      delivered, node = 2)

protocol: broadcast
latency: { model: constant, ms: 10 }
settings: { algorithm: reliable, messages: 0 }
script:
  - { at_ms: 0, do: cut, from: 0, to: 2 }
  - { at_ms: 0, do: broadcast, node: 0 }
  - { at_ms: 5, do: crash, node: 0 }
