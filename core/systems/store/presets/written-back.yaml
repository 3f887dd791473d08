preset:
  title: >
    ABD: linearizable reads by write-back
  description: >
    In the ABD algorithm (Attiya, Bar-Noy and Dolev), a read writes its value back to a write quorum
    before it returns. No later read can return an older value, but each read takes two round trips.
  watch: Reads with two phases, like writes.
  chapter: timing
  position: 90
  counterpart: now-you-see-it
  expects: { violated: [], answered: 5, views: 0 }
  point:
    control: write_back
    at_ms: 486
    sentence: >
      Client 4 has seen the new value at replica 0, and writes it back to a quorum before it
      returns. So no later read can return the old one.
    proof: >
      rule(name = write-back, node = 4, time_ms < at_ms) and rule(name = store, node = 0, time_ms >
      400, time_ms < at_ms) and first(response(node = 4)).time_ms > at_ms and not response(read =
      true, result = "0000000300000001") and holds(atomic)
    nodes: [0, 1, 2, 4]
    messages: write

protocol: store
clients: 3
latency: { model: constant, ms: 10 }
settings: { write_back: true }
workload: { requests: 0 }
script:
  - { at_ms: 0, do: request, client: 3, read: false }
  - { at_ms: 300, do: slow, from: 3, to: 1, kinds: [write], extra_ms: 400 }
  - { at_ms: 300, do: slow, from: 3, to: 2, kinds: [write], extra_ms: 400 }
  - { at_ms: 300, do: slow, from: 2, to: 4, kinds: [value], extra_ms: 50 }
  - { at_ms: 300, do: slow, from: 0, to: 5, kinds: [value], extra_ms: 50 }
  - { at_ms: 400, do: request, client: 3, read: false }
  - { at_ms: 460, do: request, client: 4, read: true }
  - { at_ms: 540, do: request, client: 5, read: true }
  - { at_ms: 620, do: request, client: 4, read: true }
