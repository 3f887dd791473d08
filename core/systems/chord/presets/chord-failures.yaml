preset:
  title: Three neighbours crash
  description: >
    N14, N21 and N32 crash at once. N8 has a successor list of four nodes, so its lookup of key 30
    still reaches N38, and stabilization repairs the ring.
  watch: The red successor arrow of N8 moves on until it reaches a live node.
  chapter: crashes
  position: 60
  expects: { violated: [], answered: 0 }
  point:
    control: successors
    at_ms: 2150
    sentence: >
      Three nodes in a row have crashed, but N8 keeps a list of four successors. It skips to N38, so
      the ring stays connected.
    proof: >
      down == 3 and scenario("settings.successors") == 4 and count(rule(name = drop-successor, node
      = 1, time_ms <= at_ms)) == 3 and report("nodes.1.state.successors.0") == 38 and
      holds(connected)
    nodes: [1, 2, 3, 4, 5]

protocol: chord
nodes: 10
latency: { model: constant, ms: 10 }
settings:
  ids: [1, 8, 14, 21, 32, 38, 42, 48, 51, 56]
  successors: 4
  lookups: 0
  stabilize_ms: 300
script:
  - { at_ms: 0, do: crash, node: 2 }
  - { at_ms: 0, do: crash, node: 3 }
  - { at_ms: 0, do: crash, node: 4 }
  - { at_ms: 0, do: lookup, node: 1, key: 30 }
