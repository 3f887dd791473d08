preset:
  title: A lookup without fingers
  description: >
    Without a finger table, the lookup of key 54 goes from successor to successor. The answer is the
    same, but the path grows linearly with the ring.
  watch: Eight hops instead of three.
  chapter: normal
  position: 20
  expects: { violated: [], answered: 0 }
  point:
    control: fingers
    at_ms: 160
    sentence: >
      Without fingers, a lookup can only go from successor to successor. This one takes 8 hops, and
      the cost grows linearly with the ring.
    proof: >
      count(rule(name = closest-finger)) == 0 and count(rule(name = next-successor)) == 7 and
      max_hops == 8 and reached(name = answered, time_ms <= at_ms)

protocol: chord
nodes: 10
latency: { model: constant, ms: 10 }
settings:
  ids: [1, 8, 14, 21, 32, 38, 42, 48, 51, 56]
  fingers: false
  lookups: 0
  stabilize_ms: 0
script:
  - { at_ms: 0, do: lookup, node: 1, key: 54 }
