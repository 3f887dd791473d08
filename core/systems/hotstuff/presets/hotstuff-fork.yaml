preset:
  title: Two chains
  description: >
    Two of the four replicas equivocate. Each correct replica is shown a three-chain of its own, and
    both chains have valid QCs.
  watch: At 80 ms, replicas 2 and 3 commit different blocks at height 1.
  chapter: beyond-the-bound
  position: 140
  counterpart: hotstuff-chained
  expects: { violated: [agreement], answered: 1, views: { min: 5, max: 40 } }
  point:
    control: quorum
    at_ms: 90
    sentence: >
      Two Byzantine replicas of four vote on both branches, so each branch gets valid certificates.
      Replicas 2 and 3 commit different blocks.
    proof: >
      byzantine == 2 and count(reached(name = certified, round = 3, time_ms <= at_ms)) == 2 and
      executed(node = 2, sequence = 1, time_ms <= at_ms) and violated(agreement).node == 3 and
      violated(agreement).time_ms <= at_ms
    violation: true

protocol: hotstuff
latency: { model: constant, ms: 10 }
workload: { requests: 1 }
script:
  - { do: corrupt, node: 0, behaviour: two-faced, camps: [[2], [3]] }
  - { do: corrupt, node: 1, behaviour: two-faced, camps: [[2], [3]] }
