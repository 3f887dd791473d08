preset:
  title: One height of Tendermint
  description: >
    Validator 0 proposes a request. A quorum of prevotes, called a polka, makes each validator lock
    it, and a quorum of precommits decides it.
  watch: The client has its result after 50 ms and 35 messages.
  chapter: normal
  position: 10
  counterpart: tendermint-fork
  expects: { violated: [], answered: 1 }
  point:
    control: crash-the-proposer
    at_ms: 35
    sentence: >
      Each validator has seen a quorum of prevotes for m1, a polka. So it locks m1 and precommits: a
      quorum of precommits decides.
    proof: >
      count(rule(name = lock, round = 0, time_ms <= at_ms)) == 4 and count(sent(kind = precommit,
      time_ms <= at_ms)) == 4 and count(rule(name = decide, round = 0, time_ms > at_ms)) == 4 and
      byzantine == 0
    nodes: [0, 1, 2, 3]

protocol: tendermint
latency: { model: constant, ms: 10 }
workload: { requests: 1 }
settings: { gossip_ms: 3000 }
