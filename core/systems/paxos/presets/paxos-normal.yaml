preset:
  title: One ballot of Paxos
  description: >
    One proposer runs the two phases of Paxos with three acceptors: prepare and promise, then accept
    and accepted.
  watch: A is chosen at 30 ms. The proposer knows it at 40 ms, and the learner at 50 ms.
  chapter: normal
  position: 10
  counterpart: paxos-duel
  expects: { violated: [], answered: 0 }
  point:
    control: crash-an-acceptor
    at_ms: 35
    sentence: >
      A is chosen, since a majority has accepted it in one ballot. No node knows that until the
      replies reach proposer 3.
    proof: >
      count(reached(name = accepted, round = 1, time_ms <= at_ms)) == 3 and first(reached(name =
      decided)).time_ms > at_ms and reached(name = decided, node = 3) and scenario("script.0.value")
      == "A" and ballots == 1
    nodes: [0, 1, 2, 3]
    messages: accepted

protocol: paxos
latency: { model: constant, ms: 10 }
cast: { proposers: 3 }
settings: { starters: 0, retry_ms: 0 }
script:
  - { at_ms: 0, do: propose, node: 3, value: A, ballot: 1 }
