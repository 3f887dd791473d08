preset:
  title: Causal broadcast
  description: >
    Node 1 delivers 0.1 and answers with 1.1, which reaches node 2 first. In causal broadcast a
    message carries a vector of what its sender had delivered, so node 2 holds the answer back until
    the question arrives.
  watch: Node 2 holds two messages back until 0.1 arrives at 60 ms.
  chapter: timing
  position: 70
  counterpart: broadcast-not-causal
  expects: { violated: [], answered: 0 }
  point:
    control: algorithm
    at_ms: 40
    sentence: >
      The vectors of 1.1 and 0.2 show that both follow 0.1. So node 2 holds them back until 0.1
      arrives, which preserves causal order.
    proof: >
      count(reached(name = held, node = 2, time_ms < at_ms)) == 2 and first(reached(name =
      delivered, node = 2)).time_ms > at_ms and report("nodes.2.state.delivered.0") == "0.1" and
      report("nodes.2.state.delivered.1") == "1.1" and report("nodes.2.state.delivered.2") == "0.2"
      and holds(causal-order)

protocol: broadcast
latency: { model: constant, ms: 10 }
settings: { algorithm: causal, messages: 0 }
script:
  - { at_ms: 0, do: slow, from: 0, to: 2, kinds: [data], extra_ms: 50, until_ms: 1 }
  - { at_ms: 0, do: broadcast, node: 0 }
  - { at_ms: 20, do: broadcast, node: 1 }
  - { at_ms: 25, do: broadcast, node: 0 }
