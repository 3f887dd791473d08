preset:
  title: A polka does not decide
  description: >
    Only validator 0 sees a quorum of prevotes for m1, and locks it. The others are free, and decide
    m2 in round 1. Had validator 0 decided on its polka, they would disagree.
  watch: Validator 0 is locked on m1, and decides m2.
  chapter: partitions
  position: 80
  expects: { violated: [], answered: 2 }
  point:
    control: broken
    at_ms: 745
    sentence: >
      Only validator 0 saw the polka for m1 and locked it. The other three are free, and form a
      quorum for m2: a polka does not decide.
    proof: >
      count(rule(name = lock, time_ms <= at_ms)) == 1 and rule(name = lock, node = 0, round = 0) and
      count(rule(name = prevote, round = 1, node > 0, time_ms <= at_ms)) == 3 and count(rule(name =
      decide, sequence = 1, round = 1)) == 4
    nodes: [0, 1, 2, 3]
    messages: prevote

protocol: tendermint
latency: { model: constant, ms: 10 }
workload: { requests: 1 }
settings: { gossip_ms: 3000 }
clients: 2
script:
  - { do: cut, from: 4, to: 1, until_ms: 1 }
  - { do: cut, from: 0, to: 1, until_ms: 400 }
  - { do: cut, from: 0, to: 2, kinds: [prevote], until_ms: 400 }
  - { do: cut, from: 0, to: 3, kinds: [prevote], until_ms: 400 }
