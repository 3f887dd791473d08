preset:
  title: >
    Amnesia: a fork without a double vote
  description: >
    Only validator 0 decides m1. Validators 2 and 3 are Byzantine: they ignore their locks, and
    prevote for m2 in round 1. Neither votes twice in one round.
  watch: Validator 0 decides m1, and validator 1 decides m2.
  chapter: beyond-the-bound
  position: 120
  counterpart: tendermint-lock
  expects: { violated: [agreement], answered: 2 }
  point:
    control: quorum
    at_ms: 740
    sentence: >
      Byzantine validators 2 and 3 ignore their locks on m1 and vote for m2 a round later. So
      validator 0 has decided m1, and validator 1 decides m2.
    proof: >
      byzantine == 2 and count(rule(name = lock, node >= 2, node <= 3, round = 0, sequence = 1)) ==
      2 and count(rule(name = lock, node >= 2, round = 1, time_ms <= at_ms)) == 2 and rule(name =
      decide, node = 0, round = 0) and violated(agreement).node == 1 and violated(agreement).time_ms
      <= at_ms
    violation: true

protocol: tendermint
latency: { model: constant, ms: 10 }
workload: { requests: 1 }
settings: { gossip_ms: 3000 }
clients: 2
script:
  - { do: cut, from: 4, to: 1, until_ms: 1 }
  - { do: cut, from: 0, to: 1 }
  - { do: cut, from: 0, to: 2, kinds: [precommit] }
  - { do: cut, from: 0, to: 3, kinds: [precommit] }
  - { do: corrupt, node: 2, behaviour: amnesia }
  - { do: corrupt, node: 3, behaviour: amnesia }
