preset:
  title: >
    Two Byzantine validators of four: a fork in one round
  description: >
    The proposer and validator 1 show validator 2 a request, and validator 3 a no-op, and vote for
    both. Two quorums of three intersect in two validators, and here both are Byzantine.
  watch: Validators 2 and 3 decide different values in round 0.
  chapter: beyond-the-bound
  position: 110
  counterpart: tendermint-normal
  expects: { violated: [agreement], answered: 1 }
  point:
    control: quorum
    at_ms: 40
    sentence: >
      Two quorums of three share only validators 0 and 1. Both are Byzantine and vote twice, so
      validators 2 and 3 decide different values.
    proof: >
      byzantine == 2 and count(rule(name = lock, node = 0, sequence = 1)) == 2 and count(rule(name =
      lock, node = 1, sequence = 1)) == 2 and rule(name = decide, node = 2, round = 0, time_ms <=
      at_ms) and violated(agreement).node == 3 and violated(agreement).time_ms <= at_ms
    violation: true

protocol: tendermint
latency: { model: constant, ms: 10 }
workload: { requests: 1 }
settings: { gossip_ms: 3000 }
script:
  - { do: corrupt, node: 0, behaviour: two-faced, camps: [[2], [3]] }
  - { do: corrupt, node: 1, behaviour: two-faced, camps: [[2], [3]] }
