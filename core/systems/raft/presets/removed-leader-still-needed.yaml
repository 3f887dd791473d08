preset:
  title: A removed leader is still needed
  description: >
    A membership change removes the leader of two servers, but the new configuration does not reach
    server 1. Server 1 still needs the vote of server 0, and its log is too short to get it. So
    server 0 must win one more election, commit its own removal, and only then step down.
  watch: After 2000 ms server 0 is elected without counting its own vote. Then server 1 leads alone.
  chapter: partitions
  position: 200
  expects: { violated: [], answered: 1 }
  point:
    control: cut.duration_ms
    at_ms: 2393
    sentence: >
      Server 1 missed the entry that removes server 0, and its log is too short to win. So server 0
      must lead once more, to commit its own removal.
    proof: >
      rule(name = change, node = 0) and rule(name = worse-log, node = 0) and rule(name =
      still-needed, node = 0) and elected(node = 0, round = 4, time_ms <= at_ms) and rule(name =
      leave, node = 0, time_ms > at_ms) and not elected(node = 1, time_ms <= at_ms)

protocol: raft
nodes: 2
until_ms: 15000
latency: { model: constant, ms: 10 }
workload: { requests: 0 }
settings: { change: single }
script:
  - { at_ms: 100, do: time-out, node: 0 }
  - { at_ms: 1000, until_ms: 2000, do: cut, from: 0, to: 1 }
  - { at_ms: 1000, do: members, members: [1] }
  - { at_ms: 3000, do: request }
