preset:
  title: Duelling proposers
  description: >
    Two proposers retry in step, and each prepare preempts the other's accept requests. Paxos stays
    safe but makes no progress. A random backoff ends the duel.
  watch: The ballots rise and nothing is chosen. Set the random backoff to 100 ms.
  chapter: timing
  position: 100
  counterpart: paxos-normal
  expects: { violated: [progress], answered: 0 }
  point:
    control: "backoff_ms:0..100"
    at_ms: 195
    sentence: >
      Each proposer's prepare overtakes the other's accept requests, which are then refused. The
      ballots rise, and nothing is ever chosen.
    proof: >
      distinct(sent(kind = prepare, time_ms <= at_ms).from) == 2 and sent(kind = nack, to = 3,
      time_ms <= at_ms) and sent(kind = nack, to = 4, time_ms <= at_ms) and not reached(name =
      accepted) and ballots > 10 and chosen == 0
    nodes: [0, 1, 2, 3, 4]
    messages: nack

protocol: paxos
latency: { model: constant, ms: 10 }
cast: { proposers: 3 }
settings: { starters: 0, retry_ms: 70, backoff_ms: 0 }
script:
  - { at_ms: 0, do: slow, kinds: [accept], extra_ms: 20 }
  - { at_ms: 0, do: propose, node: 3, value: A }
  - { at_ms: 35, do: propose, node: 4, value: B }
