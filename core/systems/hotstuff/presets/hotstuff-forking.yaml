preset:
  title: The forking attack
  description: >
    A Byzantine leader builds on a QC that is two blocks old. That is still the replicas' lock, so
    they vote for its block, and two blocks of correct leaders are orphaned.
  watch: >
    At 70 ms, the block of view 4 abandons those of views 2 and 3. Their requests are proposed
    again.
  chapter: byzantine
  position: 120
  expects: { violated: [], answered: 3, views: 16 }
  point:
    control: "views_per_leader:1..4"
    at_ms: 85
    sentence: >
      Byzantine replica 3 built an empty block on the locked one, not on the newest. The voting rule
      allows that, so the blocks of m2 and m3 will be orphaned.
    proof: >
      rule(name = fork, node = 3, sequence = 2, time_ms <= at_ms) and last(reached(name = locked,
      time_ms <= 70)).sequence == 1 and count(rule(name = safe-node, round = 4, time_ms <= at_ms))
      == 4 and reached(name = certified, round = 3) and not executed(round = 2) and not
      executed(round = 3) and executed(round = 4)
    nodes: [0, 1, 2, 3]

protocol: hotstuff
latency: { model: constant, ms: 10 }
workload: { requests: 1 }
clients: 3
settings: { views_per_leader: 1 }
script:
  - { do: corrupt, node: 3, behaviour: fork }
