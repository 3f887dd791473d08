preset:
  title: >
    Dynamo: reconciling siblings
  description: >
    Figure 3 of the Dynamo paper, with clients as coordinators. One client writes twice: vector
    clock (2, 0, 0). Two others read that version, and each updates it: (2, 1, 0) and (2, 0, 1) are
    siblings. The first client reads both, and its write (3, 1, 1) supersedes them.
  watch: Two siblings appear on each replica, and one write replaces both.
  chapter: beyond-the-bound
  position: 130
  expects: { violated: [atomic], answered: 8, views: 0 }
  point:
    control: stamp
    at_ms: 806
    sentence: >
      Client 3 has read both siblings, so the vector clock of its next write covers both. That write
      will replace them.
    proof: >
      rule(name = siblings, node = 3, time_ms < at_ms) and last(rule(name = write)).node == 3 and
      count(rule(name = store, time_ms > at_ms)) == 3 and not rule(name = sibling, time_ms > at_ms)
      and report("replicas.0.state.keys.0.siblings") == false
    messages: write

protocol: store
clients: 3
latency: { model: constant, ms: 10 }
settings: { stamp: vector }
workload: { requests: 0 }
script:
  - { at_ms: 0, do: request, client: 3, read: false }
  - { at_ms: 100, do: request, client: 3, read: false }
  - { at_ms: 200, do: request, client: 4, read: true }
  - { at_ms: 250, do: request, client: 5, read: true }
  - { at_ms: 300, do: request, client: 4, read: false }
  - { at_ms: 400, do: request, client: 5, read: false }
  - { at_ms: 600, do: request, client: 3, read: true }
  - { at_ms: 800, do: request, client: 3, read: false }
