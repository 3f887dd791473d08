preset:
  title: Lamport timestamps without FIFO channels
  description: >
    Without FIFO channels, node 1's acknowledgement overtakes its own earlier broadcast. Node 0
    concludes that no lower Lamport timestamp can still arrive, and delivers too early.
  watch: Node 0 delivers 2.1 before 1.1, unlike the others.
  chapter: beyond-the-bound
  position: 120
  counterpart: broadcast-lamport
  expects: { violated: [total-order], answered: 0 }
  point:
    control: fifo
    at_ms: 35
    sentence: >
      Node 1's acknowledgement overtook its message 1.1. So node 0 expected nothing earlier and
      delivered 2.1 first, unlike the others.
    proof: >
      delivered(kind = ack, from = 1, to = 0, time_ms < at_ms) and first(delivered(kind = data, from
      = 1, to = 0)).time_ms > at_ms and reached(name = delivered, node = 0, time_ms < at_ms) and
      report("nodes.0.state.delivered.0") == "2.1" and report("nodes.0.state.delivered.1") == "1.1"
      and report("nodes.1.state.delivered.0") == "1.1" and report("nodes.2.state.delivered.0") ==
      "1.1"

protocol: broadcast
latency: { model: constant, ms: 10 }
fifo: false
settings: { algorithm: lamport, messages: 0 }
script:
  - { at_ms: 0, do: slow, from: 1, to: 0, kinds: [data], extra_ms: 50, until_ms: 1 }
  - { at_ms: 0, do: broadcast, node: 1 }
  - { at_ms: 2, do: broadcast, node: 2 }
