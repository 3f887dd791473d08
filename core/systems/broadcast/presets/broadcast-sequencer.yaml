preset:
  title: Total order broadcast by a sequencer
  description: >
    Nodes 1 and 2 broadcast concurrently. They send their messages to the sequencer, node 0, which
    numbers them. All nodes deliver by number.
  watch: Even a sender waits for the number of its own message.
  chapter: normal
  position: 90
  counterpart: broadcast-not-total
  expects: { violated: [], answered: 0 }
  point:
    control: algorithm
    at_ms: 22
    sentence: >
      The sequencer, node 0, numbers both concurrent messages. Every node delivers by number, even a
      sender, so all have the same order.
    proof: >
      count(rule(name = sequence, node = 0)) == 2 and report("nodes.0.state.delivered.0") == "1.1"
      and report("nodes.0.state.delivered.1") == "2.1" and report("nodes.1.state.delivered.0") ==
      "1.1" and report("nodes.1.state.delivered.1") == "2.1" and report("nodes.2.state.delivered.0")
      == "1.1" and report("nodes.2.state.delivered.1") == "2.1" and end_ms <= at_ms

protocol: broadcast
latency: { model: constant, ms: 10 }
settings: { algorithm: sequencer, messages: 0 }
script:
  - { at_ms: 0, do: broadcast, node: 1 }
  - { at_ms: 2, do: broadcast, node: 2 }
