preset:
  title: Last writer wins
  description: >
    Two nodes assign A and B concurrently. The Lamport timestamps have equal counters, so the higher
    node number decides.
  watch: All nodes end with B, and A is lost.
  chapter: normal
  position: 60
  expects: { violated: [], answered: 0 }
  point:
    control: broken
    at_ms: 160
    sentence: >
      Two concurrent writes have equal Lamport counters, so the higher node number wins. B will
      overwrite A, which is silently lost.
    proof: >
      count(reached(name = updated, time_ms = 0)) == 2 and report("nodes.0.state.value") == "B" and
      report("nodes.1.state.value") == "B" and report("nodes.2.state.value") == "B" and
      report("nodes.0.state.timestamp.1") == 1 and first(reached(name = merged, node = 0)).time_ms >
      at_ms

protocol: gossip
nodes: 3
latency: { model: constant, ms: 40 }
settings: { data_type: lww-register, period_ms: 0, updates: 0 }
script:
  - { at_ms: 0, do: update, node: 0, op: assign, value: A }
  - { at_ms: 0, do: update, node: 1, op: assign, value: B }
  - { at_ms: 100, do: gossip, node: 0, to: 1 }
  - { at_ms: 200, do: gossip, node: 1, to: 2 }
