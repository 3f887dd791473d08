preset:
  title: A promise shuts out a late proposal
  description: >
    The promises for ballot 1 are slow. By the time its accept requests arrive, the acceptors have
    promised ballot 2, so they refuse them. Otherwise Paxos would choose both A and B.
  watch: At 125 ms, two acceptors refuse A.
  chapter: timing
  position: 60
  expects: { violated: [], answered: 0 }
  point:
    control: "slow.extra_ms:0..150"
    at_ms: 119
    sentence: >
      Acceptors 0 and 1 have promised ballot 2, so they will refuse the late A of ballot 1.
      Otherwise both A and B would be chosen.
    proof: >
      count(reached(name = promised, round = 2, node <= 1, time_ms <= at_ms)) == 2 and sent(kind =
      accept, round = 1, time_ms <= at_ms) and count(sent(kind = nack, round = 2, to = 3, time_ms >
      at_ms)) == 2 and not reached(name = accepted, round = 1) and count(reached(name = accepted,
      round = 2)) == 2
    nodes: [3, 0, 1]
    messages: accept

protocol: paxos
latency: { model: constant, ms: 10 }
cast: { proposers: 3 }
settings: { starters: 0, retry_ms: 0 }
script:
  - { at_ms: 0, do: propose, node: 3, value: A, ballot: 1, accept_to: [0, 1] }
  - { at_ms: 10, do: slow, to: 3, kinds: [promise], extra_ms: 95, until_ms: 11 }
  - { at_ms: 100, do: propose, node: 4, value: B, ballot: 2, accept_to: [1, 2] }
