preset:
  title: PreVote prevents disruption
  description: >
    The same partition, with PreVote: a server increments its term only if a majority would vote for
    it. Server 4 rejoins with its term unchanged, and the leader stays in place.
  watch: Server 4 sends PreVote again and again, but its term stays the same.
  chapter: partitions
  position: 130
  expects: { violated: [], answered: 12, drops: [partition] }
  point:
    control: pre_vote
    at_ms: 4048
    sentence: >
      With PreVote, server 4 first asks whether it could win. So it stayed in term 1 while cut off,
      and its return does not depose the leader.
    proof: >
      rule(name = would-vote, node = 4, time_ms > 4000, time_ms <= at_ms) and faults(partition) == 1
      and not rule(name = stand, round > 1) and count(elected) == 1
    nodes: [0, 4]
    messages: ask-first

protocol: raft
workload: { requests: 12 }
settings: { timeouts_ms: [400, 900, 1000, 1100, 500], pre_vote: true }
script:
  - { at_ms: 1000, until_ms: 4000, do: partition, groups: [[0, 1, 2, 3], [4]] }
