preset:
  title: A paused client outlives its lease
  description: >
    Node 0 pauses in the critical section until its lease has expired, and the server admits node 1.
    Fencing does not prevent that, but the storage rejects the late write of node 0.
  watch: Two nodes are inside at 320 ms. At 530 ms, the storage rejects token 1.
  chapter: beyond-the-bound
  position: 90
  expects: { violated: [mutual-exclusion], answered: 0 }
  point:
    control: lease_ms
    at_ms: 530
    sentence: >
      Node 0 outlived its lease, so node 1 entered too. Fencing limits the harm: the storage has
      seen token 2, and rejects the write with token 1.
    proof: >
      rule(name = lease-expiry) and most_inside == 2 and reached(name = accepted, round = 2, time_ms
      < at_ms) and reached(name = rejected, round = 1, time_ms = at_ms) and delivered(kind = write,
      from = 0, time_ms = at_ms)
    view: spacetime

protocol: mutex
nodes: 4
latency: { model: constant, ms: 10 }
settings: { algorithm: lease, entries: 0 }
script:
  - { at_ms: 0, do: acquire, node: 0, hold_ms: 500 }
  - { at_ms: 5, do: acquire, node: 1 }
