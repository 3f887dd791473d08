preset:
  title: The proposer has crashed
  description: >
    No proposal comes. After a timeout the validators prevote nil and precommit nil, and after
    another they start round 1, which has the next proposer. It needs no other kind of message.
  watch: Round 1 starts at 580 ms, and the client has its result at 620 ms.
  chapter: crashes
  position: 50
  expects: { violated: [], answered: 1, drops: [crashed] }
  point:
    control: propose_timeout_ms
    at_ms: 585
    sentence: >
      The crashed proposer's round has ended in votes for nil. Round 1 simply has the next proposer,
      validator 1: no view change is needed.
    proof: >
      down == 1 and not sent(kind = proposal, round = 0) and count(rule(name = nil-polka, round = 0,
      time_ms <= at_ms)) == 3 and sent(kind = proposal, from = 1, round = 1, time_ms <= at_ms) and
      all_answered
    nodes: [0, 1, 2, 3]
    messages: proposal

protocol: tendermint
latency: { model: constant, ms: 10 }
workload: { requests: 1 }
settings: { gossip_ms: 3000 }
script:
  - { do: crash, node: 0 }
