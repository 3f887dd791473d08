preset:
  title: Two recursive lookups
  description: >
    A textbook exercise on a circle of 32 identifiers: N1 looks up key 26, and then N28 looks up key
    12. In a recursive lookup, each node consults its finger table and forwards the request.
  watch: The second lookup passes 0.
  chapter: normal
  position: 30
  expects: { violated: [], answered: 0 }
  point:
    control: routing
    at_ms: 45
    sentence: >
      In a recursive lookup, each node forwards the request itself. Only the owner of key 26, N28,
      replies to N1.
    proof: >
      count(sent(kind = next)) == 0 and distinct(sent(kind = find, time_ms <= at_ms).from) == 4 and
      sent(kind = found, from = 8, to = 0, time_ms <= at_ms) and
      report("nodes.0.state.lookups.0.key") == 26 and report("nodes.0.state.lookups.0.owner") == 28

protocol: chord
nodes: 9
latency: { model: constant, ms: 10 }
settings:
  ids: [1, 4, 9, 11, 14, 18, 20, 21, 28]
  bits: 5
  routing: recursive
  lookups: 0
  stabilize_ms: 0
script:
  - { at_ms: 0, do: lookup, node: 0, key: 26 }
  - { at_ms: 100, do: lookup, node: 8, key: 12 }
