preset:
  title: A central lock server
  description: >
    The server grants the critical section to node 1 and queues node 2. Each entry takes three
    messages: request, grant and release.
  watch: From 70 to 90 ms, the critical section is empty although node 2 waits.
  chapter: normal
  position: 20
  expects: { violated: [], answered: 0 }
  point:
    control: algorithm
    at_ms: 45
    sentence: >
      The server has granted the lock to node 1, and queues node 2 until the release. An entry costs
      only a request, a grant and a release.
    proof: >
      reached(name = entered, node = 1, time_ms < at_ms) and rule(name = queue, time_ms < at_ms) and
      first(sent(kind = grant, to = 2)).time_ms == first(delivered(kind = release, from =
      1)).time_ms and first(sent(kind = release)).time_ms > at_ms and messages_per_entry == 3

protocol: mutex
nodes: 4
latency: { model: constant, ms: 10 }
settings: { algorithm: central, entries: 0 }
script:
  - { at_ms: 0, do: acquire, node: 1 }
  - { at_ms: 5, do: acquire, node: 2 }
