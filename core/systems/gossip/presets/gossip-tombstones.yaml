preset:
  title: A tombstone
  description: >
    Node 0 removes an element that node 1 also has. The CRDT keeps the tag as a tombstone, so that a
    merge cannot bring the element back.
  watch: The struck-out tag spreads like any other update.
  chapter: normal
  position: 80
  expects: { violated: [], answered: 0 }
  point:
    control: broken
    at_ms: 320
    sentence: >
      Node 0 keeps the removed tag as a tombstone. So a merge with node 1, which still has A,
      deletes A there instead of reviving it.
    proof: >
      count(reached(name = updated, node = 0, time_ms < at_ms)) == 2 and reached(name = merged, node
      = 1, time_ms < at_ms) and reached(name = merged, node = 1, time_ms > at_ms) and
      report("nodes.0.state.tombstones.0") == "0.1" and report("nodes.1.state.tombstones.0") ==
      "0.1" and holds(right-value)
    nodes: [0, 1]

protocol: gossip
nodes: 3
latency: { model: constant, ms: 40 }
settings: { data_type: or-set, period_ms: 0, updates: 0 }
script:
  - { at_ms: 0, do: update, node: 0, op: add, value: A }
  - { at_ms: 100, do: gossip, node: 0, to: 1 }
  - { at_ms: 200, do: update, node: 0, op: remove, value: A }
  - { at_ms: 300, do: gossip, node: 0, to: 1 }
