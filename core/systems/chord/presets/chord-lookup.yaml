preset:
  title: A lookup with finger tables
  description: >
    N8 looks up key 54 in a distributed hash table. Each node on the way chooses the entry of its
    finger table that is closest before the key, until N51 finds that its successor is the owner.
  watch: Three hops, each shorter than the last.
  chapter: normal
  position: 10
  expects: { violated: [], answered: 0 }
  point:
    control: fingers

protocol: chord
nodes: 10
latency: { model: constant, ms: 10 }
settings:
  ids: [1, 8, 14, 21, 32, 38, 42, 48, 51, 56]
  keys: [10, 24, 30, 38, 54]
  lookups: 0
  stabilize_ms: 0
script:
  - { at_ms: 0, do: lookup, node: 1, key: 54 }
