preset:
  title: Vector clocks keep siblings
  description: >
    Two clients write x, and neither has read the other's value. Each version has a vector clock, as
    in Dynamo, and neither clock covers the other, so the replicas keep both as siblings. No write
    is lost, whatever the clock skew, but a read returns two values, which violates linearizability.
  watch: Each replica stores x = 1 and x = 2, and the read returns both.
  chapter: beyond-the-bound
  position: 120
  expects: { violated: [atomic], answered: 3, views: 0 }
  point:
    control: stamp
    at_ms: 400
    sentence: >
      Neither client had read the other's write, so neither vector clock covers the other. The
      replicas keep both values as siblings.
    proof: >
      count(response(read = false, time_ms < at_ms)) == 2 and not request(read = true, time_ms <
      at_ms) and count(rule(name = sibling, time_ms < at_ms)) == 3 and holds(kept)

protocol: store
clients: 2
latency: { model: constant, ms: 10 }
settings: { stamp: vector }
workload: { requests: 0 }
script:
  - { at_ms: 0, do: set-clock, node: 3, offset_ms: 500 }
  - { at_ms: 100, do: request, client: 3, read: false }
  - { at_ms: 300, do: request, client: 4, read: false }
  - { at_ms: 500, do: request, client: 4, read: true }
