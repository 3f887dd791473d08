preset:
  title: An observed-remove set
  description: >
    Nodes 0 and 1 add A, and node 0 removes it. In this CRDT, each add has a unique tag, and a
    remove affects only the tags that its node has seen.
  watch: >
    Tag 1.1 survives: the concurrent add wins.
  chapter: normal
  position: 70
  counterpart: gossip-naive-set
  expects: { violated: [], answered: 0 }
  point:
    control: broken
    at_ms: 540
    sentence: >
      A remove deletes only the tags that its node has seen. Node 0 removed tag 0.1, but the
      concurrent add 1.1 survives: A stays.
    proof: >
      report("nodes.0.state.tombstones.0") == "0.1" and report("nodes.0.state.tags.0") == "1.1" and
      report("nodes.0.state.value.0") == "A" and report("nodes.2.state.value.0") == "A" and
      last(reached(name = merged)).time_ms <= at_ms

protocol: gossip
nodes: 3
latency: { model: constant, ms: 40 }
settings: { data_type: or-set, spread: push, period_ms: 0, updates: 0 }
script:
  - { at_ms: 0, do: update, node: 0, op: add, value: A }
  - { at_ms: 0, do: update, node: 1, op: add, value: A }
  - { at_ms: 100, do: gossip, node: 1, to: 2 }
  - { at_ms: 200, do: gossip, node: 0, to: 2 }
  - { at_ms: 300, do: update, node: 0, op: remove, value: A }
  - { at_ms: 400, do: gossip, node: 1, to: 0 }
  - { at_ms: 500, do: gossip, node: 0, to: 2 }
