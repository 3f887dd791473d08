preset:
  title: >
    Ricart-Agrawala: the lower timestamp wins
  description: >
    Nodes 0 and 2 request the critical section with timestamps 8 and 12. Node 2 replies at once,
    while node 0 defers its reply until it has left.
  watch: The deferred reply also serves as the release.
  chapter: normal
  position: 60
  expects: { violated: [], answered: 0 }
  point:
    control: "acquire.timestamp:1..20"
    at_ms: 15
    sentence: >
      The lower timestamp wins: node 2, with 12, replies at once. Node 0, with 8, defers its reply
      until it has left the critical section.
    proof: >
      reached(name = requested, node = 0, round = 8) and reached(name = requested, node = 2, round =
      12) and sent(kind = reply, from = 2, to = 0, time_ms = 10) and rule(name = defer, node = 0,
      time_ms <= at_ms) and first(sent(kind = reply, from = 0)).time_ms == first(reached(name =
      exited, node = 0)).time_ms
    nodes: [0, 2]
    messages: reply

protocol: mutex
nodes: 3
latency: { model: constant, ms: 10 }
settings: { algorithm: ricart-agrawala, entries: 0 }
script:
  - { at_ms: 0, do: acquire, node: 0, timestamp: 8 }
  - { at_ms: 0, do: acquire, node: 2, timestamp: 12 }
