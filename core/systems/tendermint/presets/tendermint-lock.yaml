preset:
  title: Locks protect a hidden decision
  description: >
    Only validator 0 gets a quorum of precommits, and decides m1. The next proposer has not seen m1,
    and proposes m2. Validators 2 and 3 are locked on m1, so they prevote nil.
  watch: Round 1 fails, and round 2 decides m1 again.
  chapter: partitions
  position: 60
  counterpart: tendermint-amnesia
  expects: { violated: [], answered: 2 }
  point:
    control: broken
    at_ms: 735
    sentence: >
      Only validator 0 has decided m1. Validators 2 and 3 are locked on it and prevote nil, so the
      new proposal m2 gets no quorum.
    proof: >
      count(rule(name = decide, time_ms <= at_ms)) == 1 and rule(name = decide, node = 0, time_ms <=
      at_ms) and count(rule(name = refuse, node >= 2, node <= 3, time_ms <= at_ms)) == 2 and
      rule(name = propose, round = 1, time_ms <= at_ms) and not rule(name = lock, round = 1) and
      holds(agreement)
    nodes: [0, 1, 2, 3]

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
