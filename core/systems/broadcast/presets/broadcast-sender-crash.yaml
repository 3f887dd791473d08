preset:
  title: >
    Best-effort broadcast: the sender crashes
  description: >
    Node 0 crashes in the middle of a broadcast, and only node 1 gets the message. Best-effort
    broadcast does nothing about it, so the two correct nodes disagree on what was delivered.
  watch: Node 2 never delivers 0.1.
  chapter: crashes
  position: 10
  counterpart: broadcast-eager
  expects: { violated: [agreement], answered: 0 }
  point:
    control: algorithm
    at_ms: 10
    sentence: >
      Node 0 crashed after reaching only node 1. In best-effort broadcast nobody relays, so node 2
      never delivers what node 1 did.
    proof: >
      fault(name = crash, time_ms < at_ms) and reached(name = delivered, node = 1, time_ms <= at_ms)
      and not reached(name = delivered, node = 2) and messages(relay) == 0 and violated(agreement)
    violation: true

protocol: broadcast
latency: { model: constant, ms: 10 }
settings: { algorithm: best-effort, messages: 0, also_check: agreement }
script:
  - { at_ms: 0, do: cut, from: 0, to: 2 }
  - { at_ms: 0, do: broadcast, node: 0 }
  - { at_ms: 5, do: crash, node: 0 }
