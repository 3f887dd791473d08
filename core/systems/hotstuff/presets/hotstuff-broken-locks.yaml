preset:
  title: Two replicas break their locks
  description: >
    Replica 0 has committed the first block. Two Byzantine replicas ignore their locks, and form a
    quorum certificate for another block with replica 3, which never locked.
  watch: >
    Replicas 0 and 3 commit different blocks at height 1, although nobody votes twice in one view.
  chapter: beyond-the-bound
  position: 130
  counterpart: hotstuff-stale-leader
  expects: { violated: [agreement], answered: 1, views: { min: 3, max: 40 } }
  point:
    control: quorum
    at_ms: 1100
    sentence: >
      Two Byzantine replicas ignore their locks, and form a quorum with replica 3, which never
      locked. It commits another block than replica 0.
    proof: >
      byzantine == 2 and count(reached(name = locked, round = 1, node >= 1, node <= 2)) == 2 and not
      reached(name = locked, node = 3, round = 1) and sent(kind = prepare-vote, round = 2, from = 3)
      and executed(node = 0, round = 1) and violated(agreement).node == 3 and
      violated(agreement).time_ms <= at_ms
    violation: true
    view: votes

protocol: hotstuff
latency: { model: constant, ms: 10 }
workload: { requests: 1 }
settings: { variant: basic }
script:
  - { do: cut, from: 0, kinds: [decide] }
  - { do: corrupt, node: 1, behaviour: fork, depth: 1 }
  - { do: corrupt, node: 2, behaviour: fork, depth: 1 }
  - { do: cut, from: 0, to: 3, kinds: [commit] }
