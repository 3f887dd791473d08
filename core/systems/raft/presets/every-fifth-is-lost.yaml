preset:
  title: Log replication with 20% message loss
  description: >
    Omission failures cause 20% message loss. The leader retransmits unacknowledged entries. A
    follower that misses several heartbeats in a row starts an election.
  watch: Followers' logs fall behind briefly, then catch up.
  chapter: omissions
  position: 150
  expects: { violated: [], answered: 10, drops: [router-queue-overflow] }
  point:
    control: omit.per_mille
    at_ms: 2485
    sentence: >
      An entry for server 1 was lost. The others are a majority, so it commits anyway, and the
      leader sends it again.
    proof: >
      lost(kind = append, to = 1, sequence = 3, time_ms <= at_ms) and rule(name = commit, sequence =
      3, time_ms <= at_ms) and first(delivered(kind = append, to = 1, sequence = 3)).time_ms > at_ms
      and first(delivered(kind = append, to = 1, sequence = 3)).time_ms - first(delivered(kind =
      append, to = 1, sequence = 3)).latency_ms < at_ms
    nodes: [1, 4]
    messages: append

protocol: raft
workload: { requests: 10 }
until_ms: 30000
settings: { client_timeout_ms: 400 }
script:
  - { do: omit, per_mille: 200 }
