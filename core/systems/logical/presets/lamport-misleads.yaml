preset:
  title: Lamport timestamps do not prove causality
  description: >
    Two nodes have 20 events each and never communicate. An early event a at one has a lower Lamport
    timestamp than a late event b at the other, yet they are concurrent. L(a) < L(b) does not imply
    that a happened before b.
  watch: Concurrent events with different Lamport timestamps.
  chapter: normal
  position: 20
  expects: { violated: [], answered: 0 }
  point:
    control: none
    at_ms: 250
    sentence: >
      Node 0 reaches Lamport time 5, and node 1 only 4. Yet no message links them, so their events
      are concurrent: a lower timestamp does not prove causality.
    proof: >
      last(reached(node = 0, time_ms <= at_ms)).round == 5 and last(reached(node = 1, time_ms <=
      at_ms)).round == 4 and not delivered and misleading > 0
    view: spacetime

protocol: logical
nodes: 2
settings: { events: 20 }
script:
  - { do: silence, node: 0 }
  - { do: silence, node: 1 }
