preset:
  title: >
    Maekawa: a deadlock
  description: >
    Three nodes request at once. Each votes for itself, and needs the vote of the next. Intersecting
    voting sets give mutual exclusion, but without inquiries no node ever enters.
  watch: The wait-for graph has a cycle. Restore the removed rule to break it.
  chapter: beyond-the-bound
  position: 80
  counterpart: mutex-maekawa
  expects: { violated: [progress], answered: 0 }
  point:
    control: broken
    at_ms: 10
    sentence: >
      Each node has voted for itself and waits for the vote of the next. No vote is ever taken back,
      so this cycle is a deadlock.
    proof: >
      distinct(rule(name = vote-taken, time_ms <= at_ms).node) == servers and messages(grant) == 0
      and messages(inquire) == 0 and entries == 0 and waiting == servers and violated(progress)
    violation: true

protocol: mutex
nodes: 3
latency: { model: constant, ms: 10 }
settings:
  algorithm: maekawa
  entries: 0
  voting_sets: [[0, 1], [1, 2], [2, 0]]
  broken: no-inquire
script:
  - { at_ms: 0, do: acquire, node: 0 }
  - { at_ms: 0, do: acquire, node: 1 }
  - { at_ms: 0, do: acquire, node: 2 }
