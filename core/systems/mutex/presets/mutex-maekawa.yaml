preset:
  title: >
    Maekawa: a vote is taken back
  description: >
    The voting sets of nodes 0 and 3 share two voters, and each node gets one of those votes. Node 3
    has the later request, so it relinquishes its vote, and node 0 enters the critical section.
  watch: At 35 ms, node 2 moves its vote from node 3 to node 0.
  chapter: timing
  position: 70
  counterpart: mutex-deadlock
  expects: { violated: [], answered: 0 }
  point:
    control: broken
    at_ms: 30
    sentence: >
      Nodes 0 and 3 each hold a vote that the other needs. Node 3 has the later request, so it
      returns node 2's vote, which averts a deadlock.
    proof: >
      delivered(kind = grant, from = 1, to = 0, time_ms < at_ms) and delivered(kind = grant, from =
      2, to = 3, time_ms < at_ms) and sent(kind = relinquish, from = 3, to = 2, time_ms < at_ms) and
      first(delivered(kind = relinquish)).time_ms > at_ms and first(reached(name = entered)).node ==
      0 and waiting == 0

protocol: mutex
nodes: 4
latency: { model: constant, ms: 10 }
settings: { algorithm: maekawa, entries: 0 }
script:
  - { at_ms: 0, do: slow, from: 0, to: 2, kinds: [request], extra_ms: 5 }
  - { at_ms: 0, do: acquire, node: 0 }
  - { at_ms: 2, do: acquire, node: 3 }
