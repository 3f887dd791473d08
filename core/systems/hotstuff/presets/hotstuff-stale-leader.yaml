preset:
  title: Locks stop a stale proposal
  description: >
    Only replica 0 learns that the first block is committed. The next leader is Byzantine, and
    proposes another block at the same height, without the newest quorum certificate.
  watch: At 1040 ms the locked replicas refuse. View 3 commits the first block everywhere.
  chapter: byzantine
  position: 110
  counterpart: hotstuff-broken-locks
  expects: { violated: [], answered: 1, views: 4 }
  point:
    control: broken
    at_ms: 1040
    sentence: >
      The Byzantine leader proposes a rival to the block that replica 0 has committed. The others
      are locked on that block too, and refuse to vote.
    proof: >
      executed(node = 0, sequence = 1, time_ms < at_ms) and rule(name = fork, node = 1, sequence =
      1, time_ms <= at_ms) and count(rule(name = refuse, time_ms <= at_ms)) == 3 and not sent(kind =
      prepare-vote, round = 2) and holds(agreement)
    nodes: [0, 1, 2, 3]

protocol: hotstuff
latency: { model: constant, ms: 10 }
workload: { requests: 1 }
settings: { variant: basic }
script:
  - { do: cut, from: 0, kinds: [decide] }
  - { do: corrupt, node: 1, behaviour: fork, depth: 1 }
