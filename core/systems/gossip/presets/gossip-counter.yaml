preset:
  title: A grow-only counter
  description: >
    Two nodes increment a counter concurrently. This CRDT has an entry for each node, and a merge
    takes the maximum of each.
  watch: Both increments count, and neither counts twice.
  chapter: normal
  position: 50
  expects: { violated: [], answered: 0 }
  point:
    control: broken
    at_ms: 280
    sentence: >
      Each node counts in its own entry, and a merge takes the maximum of each. So both concurrent
      increments count, and neither twice.
    proof: >
      count(reached(name = updated, time_ms = 0)) == 2 and report("nodes.2.state.increments.0") == 1
      and report("nodes.2.state.increments.1") == 1 and min(report("nodes.*.state.value")) == 2 and
      max(report("nodes.*.state.value")) == 2 and last(reached(name = merged)).time_ms <= at_ms

protocol: gossip
nodes: 3
latency: { model: constant, ms: 40 }
settings: { data_type: g-counter, period_ms: 0, updates: 0 }
script:
  - { at_ms: 0, do: update, node: 0, op: increment }
  - { at_ms: 0, do: update, node: 1, op: increment }
  - { at_ms: 100, do: gossip, node: 0, to: 1 }
  - { at_ms: 200, do: gossip, node: 1, to: 2 }
