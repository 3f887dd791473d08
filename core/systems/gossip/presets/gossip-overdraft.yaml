preset:
  title: An overdrawn account
  description: >
    A CRDT counter holds a balance of 10. Two nodes each see enough money, and withdraw 8
    concurrently.
  watch: The replicas converge, on a negative balance.
  chapter: normal
  position: 90
  expects: { violated: [], answered: 0 }
  point:
    control: none
    at_ms: 480
    sentence: >
      Nodes 0 and 1 each saw 10 and withdrew 8. The replicas converge, but below zero: a CRDT cannot
      enforce such a limit.
    proof: >
      count(reached(name = updated, time_ms = 200)) == 2 and min(report("nodes.*.state.value")) ==
      10 - 2 * 8 and max(report("nodes.*.state.value")) == 10 - 2 * 8 and last(reached(name =
      merged)).time_ms <= at_ms

protocol: gossip
nodes: 3
latency: { model: constant, ms: 40 }
settings: { data_type: pn-counter, period_ms: 0, updates: 0 }
script:
  - { at_ms: 0, do: update, node: 0, op: increment, amount: 10 }
  - { at_ms: 100, do: gossip, node: 0, to: 1 }
  - { at_ms: 200, do: update, node: 0, op: decrement, amount: 8 }
  - { at_ms: 200, do: update, node: 1, op: decrement, amount: 8 }
  - { at_ms: 300, do: gossip, node: 0, to: 1 }
  - { at_ms: 400, do: gossip, node: 1, to: 2 }
