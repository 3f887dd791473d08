preset:
  title: The highest reported ballot wins
  description: >
    One acceptor accepts A in ballot 10, and a majority chooses B in ballot 11. Proposer 5 hears of
    both. It must adopt the value of the higher ballot, because only that one can have been chosen.
  watch: At 220 ms, proposer 5 adopts B.
  chapter: omissions
  position: 50
  expects: { violated: [], answered: 0 }
  point:
    control: broken
    at_ms: 215
    sentence: >
      The promises report A from ballot 10 and B from ballot 11. Proposer 5 must adopt B: only the
      higher ballot can have chosen a value.
    proof: >
      reached(name = accepted, node = 0, round = 10) and reached(name = accepted, node = 2, round =
      11) and count(sent(kind = promise, to = 5, time_ms <= at_ms)) == 2 and rule(name = adopt, node
      = 5, round = 11)
    nodes: [5, 0, 2]
    messages: promise

protocol: paxos
latency: { model: constant, ms: 10 }
cast: { proposers: 3 }
settings: { starters: 0, retry_ms: 0 }
script:
  - { at_ms: 0, do: propose, node: 3, value: A, ballot: 10, accept_to: [0] }
  - at_ms: 100
    do: propose
    node: 4
    value: B
    ballot: 11
    prepare_to: [1, 2]
    accept_to: [1, 2]
  - { at_ms: 200, do: propose, node: 5, value: C, ballot: 12, prepare_to: [0, 2] }
