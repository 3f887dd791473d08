preset:
  title: Tendermint, phase by phase
  description: >
    Tendermint has a rotating leader: each height has the next proposer, although nothing fails.
    Every request needs a quorum of prevotes, and then one of precommits.
  watch: Validators 0, 1, 2, 3 and 0 again propose the five requests.
  chapter: normal
  position: 20
  expects: { violated: [], answered: 5 }
  point:
    control: n
    at_ms: 200
    sentence: >
      A request takes one proposal and two all-to-all votes: a quorum of prevotes locks it, and a
      quorum of precommits decides it.
    proof: >
      count(sent(kind = proposal, time_ms <= at_ms)) == 1 and count(sent(kind = prevote, copies = 3,
      time_ms <= at_ms)) == 4 and count(sent(kind = precommit, copies = 3, time_ms <= at_ms)) == 4
      and count(rule(name = lock, time_ms <= at_ms)) == 4 and count(rule(name = decide, time_ms <=
      at_ms)) == 4
    view: spacetime

protocol: tendermint
latency: { model: constant, ms: 40 }
