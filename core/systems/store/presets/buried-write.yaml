preset:
  title: Last write wins loses a write
  description: >
    Under last write wins, replicas keep the highest version, and here each client uses its own
    counter. One client has written five times when another writes its version 1. The replicas
    acknowledge this later write, but discard it as older.
  watch: Replicas acknowledge a write that they discard.
  chapter: beyond-the-bound
  position: 100
  expects: { violated: [fresh, atomic, kept], answered: 7, views: 0 }
  point:
    control: stamp
    at_ms: 1300
    sentence: >
      Client 4 wrote last, but its own counter gave the write a lower version. The replicas
      acknowledged it, and discarded it as older.
    proof: >
      scenario("settings.stamp") == "own" and last(rule(name = write)).node == 4 and count(rule(name
      = older, time_ms > 1100, time_ms < at_ms)) == 3 and response(node = 4, read = false) and
      violated(kept)
    violation: true

protocol: store
clients: 3
settings: { stamp: own }
workload: { requests: 0 }
script:
  - { at_ms: 0, do: request, client: 3, read: false }
  - { at_ms: 200, do: request, client: 3, read: false }
  - { at_ms: 400, do: request, client: 3, read: false }
  - { at_ms: 600, do: request, client: 3, read: false }
  - { at_ms: 800, do: request, client: 3, read: false }
  - { at_ms: 1100, do: request, client: 4, read: false }
  - { at_ms: 1400, do: request, client: 5, read: true }
