preset:
  title: >
    Network partition: two leaders, two terms
  description: >
    A network partition leaves the leader, server 0, in a minority with server 1. It still appends
    entries but cannot commit them. The other three elect a leader in a later term. When the
    partition heals, the uncommitted entries are overwritten, and clients retry with the new leader.
  watch: Two leaders at the same time. Only the one with a majority can commit.
  chapter: partitions
  position: 90
  expects: { violated: [], answered: 20, drops: [partition] }
  point:
    control: partition.duration_ms
    at_ms: 3900
    sentence: >
      Servers 0 and 2 both act as leader, in different terms. Only server 2 reaches a majority, so
      only its entries commit.
    proof: >
      elected(node = 0, round = 1) and elected(node = 2, round = 2) and not rule(name = newer-term,
      node = 0, time_ms <= at_ms) and rule(name = write, node = 0, time_ms > 1500) and not rule(name
      = commit, node = 0, time_ms > 1500) and rule(name = commit, node = 2, time_ms <= at_ms)

protocol: raft
clients: 2
settings: { timeouts_ms: [400, 600, 800, 1000, 1200] }
workload: { requests: 10 }
script:
  - { at_ms: 1500, until_ms: 4000, do: partition, groups: [[0, 1], [2, 3, 4]] }
