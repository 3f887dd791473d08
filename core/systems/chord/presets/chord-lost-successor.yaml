preset:
  title: A new member loses its successor
  description: >
    N26 joins, and its successor N32 crashes before any other node points to N26. It has copied a
    successor list when joining, so it stays connected.
  watch: N26 drops N32 and takes N38.
  chapter: crashes
  position: 70
  expects: { violated: [], answered: 0 }
  point:
    control: broken
    at_ms: 355
    sentence: >
      N26 had just joined when its successor N32 crashed. It had copied a whole successor list on
      joining, so it fell back on N38.
    proof: >
      reached(name = joined, node = 4) and fault(name = crash, node = 5) and rule(name =
      drop-successor, node = 4, time_ms <= at_ms) and sent(kind = query, from = 4, to = 6, time_ms
      <= at_ms) and report("nodes.4.state.successors.0") == 38
    nodes: [4, 5, 6]

protocol: chord
nodes: 11
latency: { model: constant, ms: 10 }
settings:
  ids: [1, 8, 14, 21, 26, 32, 38, 42, 48, 51, 56]
  outside: [4]
  lookups: 0
  stabilize_ms: 0
script:
  - { at_ms: 0, do: join, node: 4 }
  - { at_ms: 150, do: crash, node: 5 }
  - { at_ms: 200, do: stabilize, node: 4 }
  - { at_ms: 400, do: stabilize, node: 3 }
