preset:
  title: A token ring
  description: >
    One token circles a ring of eight nodes, and only its holder may enter the critical section.
    Node 2 just misses it, and waits a whole lap.
  watch: The token keeps moving when no node wants it.
  chapter: normal
  position: 30
  expects: { violated: [], answered: 0 }
  point:
    control: "n:6..12"
    at_ms: 35
    sentence: >
      Only the token's holder may enter. Node 2 has just missed it, so it must wait a whole lap,
      although the critical section is empty.
    proof: >
      sent(kind = token, from = 2, time_ms = 20) and reached(name = requested, node = 2, time_ms =
      25) and not reached(name = entered, time_ms <= at_ms) and first(reached(name = entered, node =
      2)).time_ms == nth(delivered(kind = token, to = 2), 2).time_ms

protocol: mutex
nodes: 8
until_ms: 400
latency: { model: constant, ms: 10 }
settings: { algorithm: token-ring, entries: 0 }
script:
  - { at_ms: 5, do: acquire, node: 5 }
  - { at_ms: 25, do: acquire, node: 2 }
