preset:
  title: FIFO order is not causal order
  description: >
    Node 1 delivers 0.1 and answers with 1.1, which reaches node 2 first. FIFO broadcast orders only
    the messages of one sender, so node 2 delivers the answer before the question.
  watch: Node 2 delivers 1.1 before 0.1.
  chapter: timing
  position: 50
  counterpart: broadcast-causal
  expects: { violated: [causal-order], answered: 0 }
  point:
    control: algorithm
    at_ms: 60
    sentence: >
      Node 1 sent 1.1 after delivering 0.1, yet node 2 delivers 1.1 first. FIFO broadcast orders
      only the messages of one sender.
    proof: >
      report("nodes.1.state.delivered.0") == "0.1" and report("nodes.1.state.delivered.1") == "1.1"
      and report("nodes.2.state.delivered.0") == "1.1" and report("nodes.2.state.delivered.1") ==
      "0.1" and reached(name = delivered, node = 2, time_ms < at_ms) and holds(fifo-order) and
      violated(causal-order)
    violation: true

protocol: broadcast
latency: { model: constant, ms: 10 }
settings: { algorithm: fifo, messages: 0, also_check: causal-order }
script:
  - { at_ms: 0, do: slow, from: 0, to: 2, kinds: [data], extra_ms: 50, until_ms: 1 }
  - { at_ms: 0, do: broadcast, node: 0 }
  - { at_ms: 20, do: broadcast, node: 1 }
  - { at_ms: 25, do: broadcast, node: 0 }
