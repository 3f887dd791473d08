preset:
  title: A node joins
  description: >
    N26 joins the identifier circle between N21 and N32. Its own stabilization tells N32 about it,
    and N21 learns of it only when it stabilizes too.
  watch: Key 24 moves to N26, and key 30 stays.
  chapter: normal
  position: 40
  expects: { violated: [], answered: 0 }
  point:
    control: none
    at_ms: 450
    sentence: >
      N26 has joined between N21 and N32. It takes key 24 from its successor, and no other key
      moves.
    proof: >
      reached(name = joined, node = 4) and reached(name = new-successor, node = 3, time_ms <= at_ms)
      and delivered(kind = keys, from = 5, to = 4, time_ms <= at_ms) and
      report("nodes.4.state.keys.0") == 24 and keys_moved == 1
    nodes: [3, 4, 5]

protocol: chord
nodes: 11
latency: { model: constant, ms: 10 }
settings:
  ids: [1, 8, 14, 21, 26, 32, 38, 42, 48, 51, 56]
  outside: [4]
  keys: [24, 30]
  lookups: 0
  stabilize_ms: 0
script:
  - { at_ms: 0, do: join, node: 4 }
  - { at_ms: 200, do: stabilize, node: 4 }
  - { at_ms: 400, do: stabilize, node: 3 }
