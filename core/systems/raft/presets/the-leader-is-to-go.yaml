preset:
  title: >
    Membership change: removing the leader
  description: >
    A membership change removes the leader, server 0. It leads until the new configuration is
    committed, without counting itself in that majority, and then steps down. The other four elect a
    new leader.
  watch: The leader commits a configuration that no longer includes it.
  chapter: normal
  position: 190
  expects: { violated: [], answered: 15 }
  point:
    control: none
    at_ms: 2105
    sentence: >
      Server 0 replicates a configuration that no longer includes it. It keeps leading until that is
      committed, and only then steps down.
    proof: >
      rule(name = change, node = 0, sequence = 6, time_ms <= at_ms) and rule(name = leave, node = 0,
      time_ms > at_ms) and first(rule(name = commit, node = 0, sequence = 6)).time_ms ==
      first(rule(name = leave)).time_ms
    messages: append

protocol: raft
workload: { requests: 15, gap_ms: 200 }
settings: { timeouts_ms: [400, 600, 800, 1000, 1200] }
script:
  - { at_ms: 2000, do: members, members: [1, 2, 3, 4] }
