preset:
  title: Multi-Paxos fills a gap
  description: >
    In Multi-Paxos, a leader needs only the second phase for each further slot. Its B for slot 2
    reaches one acceptor only. The next leader hears of slots 1 and 3, fills the gap with a no-op,
    and appends D.
  watch: At 320 ms, proposer 4 proposes values for four slots at once.
  chapter: omissions
  position: 110
  expects: { violated: [], answered: 0 }
  point:
    control: none
    at_ms: 350
    sentence: >
      No promise reported a value for slot 2, so B cannot have been chosen. The new leader, proposer
      4, fills that gap with a no-op.
    proof: >
      rule(name = gap, node = 4, sequence = 2, time_ms <= at_ms) and count(reached(name = accepted,
      sequence = 2, time_ms < 300)) == 1 and count(reached(name = accepted, sequence = 2, time_ms >
      300, time_ms <= at_ms)) == 3
    nodes: [0, 1, 2, 4]

protocol: paxos
latency: { model: constant, ms: 10 }
cast: { proposers: 3 }
settings: { starters: 0, retry_ms: 0, multi: true }
script:
  - { at_ms: 0, do: propose, node: 3, value: A }
  - { at_ms: 100, do: propose, node: 3, value: B, accept_to: [0] }
  - { at_ms: 200, do: propose, node: 3, value: C }
  - { at_ms: 300, do: propose, node: 4, value: D, prepare_to: [1, 2] }
