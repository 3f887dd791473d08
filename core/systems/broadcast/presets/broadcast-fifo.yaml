preset:
  title: FIFO broadcast
  description: >
    Node 0 broadcasts twice, and its second message overtakes the first on the way to node 2. FIFO
    broadcast keeps the second in the hold-back queue until the first is delivered.
  watch: Node 2 holds 0.2 back from 15 ms to 60 ms.
  chapter: timing
  position: 40
  expects: { violated: [], answered: 0 }
  point:
    control: algorithm
    at_ms: 35
    sentence: >
      Node 0's second message has overtaken its first. FIFO broadcast keeps each sender's order, so
      node 2 holds 0.2 back until 0.1 arrives.
    proof: >
      broadcasts == 2 and reached(name = held, node = 2, sequence = 2, time_ms < at_ms) and
      first(delivered(to = 2, sequence = 1)).time_ms > at_ms and report("nodes.2.state.delivered.0")
      == "0.1" and report("nodes.2.state.delivered.1") == "0.2"
    nodes: [0, 2]

protocol: broadcast
latency: { model: constant, ms: 10 }
settings: { algorithm: fifo, messages: 0 }
script:
  - { at_ms: 0, do: slow, from: 0, to: 2, kinds: [data], extra_ms: 50, until_ms: 1 }
  - { at_ms: 0, do: broadcast, node: 0 }
  - { at_ms: 5, do: broadcast, node: 0 }
