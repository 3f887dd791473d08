preset:
  title: A plain set diverges
  description: >
    Nodes 0 and 1 add A, and node 0 removes it. A plain set is not a CRDT: its value depends on the
    order in which these operations arrive.
  watch: Nodes 0 and 2 see the same three updates, and disagree.
  chapter: beyond-the-bound
  position: 120
  counterpart: gossip-or-set
  expects: { violated: [strong-convergence], answered: 0 }
  point:
    control: data_type
    at_ms: 540
    sentence: >
      Nodes 0 and 2 have seen the same updates, but disagree. In a plain set, add and remove do not
      commute, so their order matters.
    proof: >
      report("nodes.0.state.seen") == 3 and report("nodes.2.state.seen") == 3 and
      violated(strong-convergence) and last(reached(name = merged)).time_ms <= at_ms
    violation: true
    nodes: [0, 2]

protocol: gossip
nodes: 3
latency: { model: constant, ms: 40 }
settings: { data_type: naive-set, spread: push, period_ms: 0, updates: 0 }
script:
  - { at_ms: 0, do: update, node: 0, op: add, value: A }
  - { at_ms: 0, do: update, node: 1, op: add, value: A }
  - { at_ms: 100, do: gossip, node: 1, to: 2 }
  - { at_ms: 200, do: gossip, node: 0, to: 2 }
  - { at_ms: 300, do: update, node: 0, op: remove, value: A }
  - { at_ms: 400, do: gossip, node: 1, to: 0 }
  - { at_ms: 500, do: gossip, node: 0, to: 2 }
