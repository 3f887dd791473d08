preset:
  title: Stabilization repairs the ring
  description: >
    N21 crashes. When N8 stabilizes, it gets no answer and takes the next entry of its successor
    list.
  watch: N8 drops N21 and takes N32.
  chapter: crashes
  position: 50
  expects: { violated: [], answered: 0 }
  point:
    control: successors
    at_ms: 255
    sentence: >
      N21 does not answer, so N8 takes the next entry of its successor list, N32. That closes the
      ring again.
    proof: >
      lost(kind = query, from = 0, to = 1) and rule(name = drop-successor, node = 0, time_ms <=
      at_ms) and report("nodes.0.state.successors.0") == 32 and holds(connected)

protocol: chord
nodes: 5
latency: { model: constant, ms: 10 }
settings: { ids: [8, 21, 32, 42, 56], lookups: 0, stabilize_ms: 0 }
script:
  - { at_ms: 0, do: crash, node: 1 }
  - { at_ms: 100, do: stabilize, node: 0 }
