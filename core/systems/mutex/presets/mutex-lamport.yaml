preset:
  title: Lamport's request queue
  description: >
    Nodes 0 and 1 request the critical section with the same timestamp. Every node queues both
    requests in the same order, because the lower node number breaks the tie.
  watch: At 20 ms, node 1 has heard from all, but is second in its own queue.
  chapter: normal
  position: 40
  counterpart: mutex-no-fifo
  expects: { violated: [], answered: 0 }
  point:
    control: fifo
    at_ms: 25
    sentence: >
      Both requests have timestamp 1, so the lower node number wins. Every queue has the same order:
      node 0 enters, and node 1 waits.
    proof: >
      scenario("settings.algorithm") == "lamport" and count(reached(name = requested, round = 1)) ==
      2 and count(delivered(kind = request, time_ms < at_ms)) == 4 and reached(name = entered, node
      = 0, time_ms < at_ms) and first(reached(name = entered, node = 1)).time_ms > at_ms and holds

protocol: mutex
nodes: 3
latency: { model: constant, ms: 10 }
settings: { algorithm: lamport, entries: 0 }
script:
  - { at_ms: 0, do: acquire, node: 0 }
  - { at_ms: 0, do: acquire, node: 1 }
