preset:
  title: Total order broadcast by Lamport timestamps
  description: >
    Nodes deliver in the order of Lamport timestamps, with ties broken by sender. A message waits
    until every other node has sent a timestamp at least as high: on FIFO channels, no earlier
    message can follow.
  watch: Each held message waits for an acknowledgement.
  chapter: normal
  position: 110
  counterpart: broadcast-no-fifo
  expects: { violated: [], answered: 0 }
  point:
    control: algorithm
    at_ms: 16
    sentence: >
      Nodes 1 and 2 hold both messages back until node 0 acknowledges: before that, one with a lower
      timestamp could still come from it.
    proof: >
      count(reached(name = held, node = 1, time_ms < at_ms)) == 2 and count(reached(name = held,
      node = 2, time_ms < at_ms)) == 2 and first(reached(name = delivered, node = 1)).time_ms ==
      first(delivered(from = 0, to = 1)).time_ms and first(reached(name = delivered, node =
      2)).time_ms == first(delivered(from = 0, to = 2)).time_ms and first(delivered(from =
      0)).time_ms > at_ms and holds(total-order)

protocol: broadcast
latency: { model: constant, ms: 10 }
settings: { algorithm: lamport, messages: 0 }
script:
  - { at_ms: 0, do: broadcast, node: 1 }
  - { at_ms: 2, do: broadcast, node: 2 }
