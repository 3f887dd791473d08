preset:
  title: A new member crashes
  description: >
    N26 joins, notifies N32 and crashes. N21, whose successor list has one entry, hears of N26 and
    queries it before adopting it.
  watch: N21 gets no answer and keeps N32.
  chapter: crashes
  position: 80
  expects: { violated: [], answered: 0 }
  point:
    control: broken
    at_ms: 575
    sentence: >
      N21 queried the newcomer N26 before adopting it, and got no answer. So it keeps its only
      successor, N32, and the ring holds.
    proof: >
      rule(name = closer-successor, node = 3) and lost(kind = query, from = 3, to = 4) and rule(name
      = keep-successor, node = 3, time_ms <= at_ms) and scenario("settings.successors") == 1 and
      report("nodes.3.state.successors.0") == 32 and holds(connected)
    nodes: [3, 4, 5]

protocol: chord
nodes: 11
latency: { model: constant, ms: 10 }
settings:
  ids: [1, 8, 14, 21, 26, 32, 38, 42, 48, 51, 56]
  outside: [4]
  successors: 1
  lookups: 0
  stabilize_ms: 0
script:
  - { at_ms: 0, do: join, node: 4 }
  - { at_ms: 200, do: stabilize, node: 4 }
  - { at_ms: 300, do: crash, node: 4 }
  - { at_ms: 400, do: stabilize, node: 3 }
