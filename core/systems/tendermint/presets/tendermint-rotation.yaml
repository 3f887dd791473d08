preset:
  title: The validators take turns
  description: >
    Tendermint has a rotating leader: each height has the next proposer, although nothing fails.
    Every request needs a quorum of prevotes, and then one of precommits.
  watch: Validators 0, 1, 2, 3 and 0 again propose the five requests.
  chapter: normal
  position: 30
  expects: { violated: [], answered: 5 }
  point:
    control: n
    at_ms: 1205
    sentence: >
      Nothing has failed, yet every height has a new proposer: validators 0 and 1 have had their
      turn, and now validator 2 proposes.
    proof: >
      faults == 0 and sent(kind = proposal, from = 0, sequence = 1) and sent(kind = proposal, from =
      1, sequence = 2) and sent(kind = proposal, from = 2, sequence = 3, time_ms <= at_ms) and
      max_round == 0
    messages: proposal

protocol: tendermint
