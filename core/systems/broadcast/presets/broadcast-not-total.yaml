preset:
  title: Causal order is not total order
  description: >
    Nodes 1 and 2 broadcast concurrently. Causal broadcast does not order concurrent messages, so
    each delivers its own first. Replicas that applied them as updates could diverge.
  watch: Nodes 1 and 2 deliver in opposite orders.
  chapter: normal
  position: 80
  counterpart: broadcast-sequencer
  expects: { violated: [total-order], answered: 0 }
  point:
    control: algorithm
    at_ms: 12
    sentence: >
      Causal broadcast does not order concurrent messages. Nodes 1 and 2 each deliver their own
      first, so their orders differ.
    proof: >
      report("nodes.1.state.delivered.0") == "1.1" and report("nodes.1.state.delivered.1") == "2.1"
      and report("nodes.2.state.delivered.0") == "2.1" and report("nodes.2.state.delivered.1") ==
      "1.1" and holds(causal-order) and violated(total-order) and end_ms <= at_ms
    violation: true
    nodes: [1, 2]

protocol: broadcast
latency: { model: constant, ms: 10 }
settings: { algorithm: causal, messages: 0, also_check: total-order }
script:
  - { at_ms: 0, do: broadcast, node: 1 }
  - { at_ms: 2, do: broadcast, node: 2 }
