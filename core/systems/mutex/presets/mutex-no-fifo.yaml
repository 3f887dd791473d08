preset:
  title: Lamport's algorithm without FIFO channels
  description: >
    The acknowledgement from node 0 overtakes its request. Node 1 concludes that no earlier request
    exists, and enters. So does node 0, which violates mutual exclusion.
  watch: From 50 to 70 ms, two nodes are in the critical section.
  chapter: beyond-the-bound
  position: 50
  counterpart: mutex-lamport
  expects: { violated: [mutual-exclusion, fairness], answered: 0 }
  point:
    control: fifo
    at_ms: 65
    sentence: >
      Node 0's acknowledgement overtook its request, so node 1 saw no earlier request and entered.
      Without FIFO channels, both are inside.
    proof: >
      first(delivered(kind = ack, from = 0, to = 1)).time_ms < first(delivered(kind = request, from
      = 0, to = 1)).time_ms and first(reached(name = entered, node = 1)).time_ms <
      first(delivered(kind = request, from = 0, to = 1)).time_ms and count(reached(name = entered,
      time_ms <= at_ms)) == 2 and not reached(name = exited, time_ms <= at_ms)
    violation: true
    nodes: [0, 1]
    view: spacetime

protocol: mutex
nodes: 3
fifo: false
latency: { model: constant, ms: 10 }
settings: { algorithm: lamport, entries: 0 }
script:
  - { at_ms: 0, do: slow, from: 0, to: 1, kinds: [request], extra_ms: 30 }
  - { at_ms: 0, do: acquire, node: 0 }
  - { at_ms: 0, do: acquire, node: 1 }
