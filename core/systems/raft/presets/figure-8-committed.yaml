preset:
  title: >
    Figure 8: an old entry commits indirectly
  description: >
    The same run until 700 ms, but the leader appends one more command before it crashes. This entry
    is of its own term: once on three servers it is committed, which commits the old entry
    indirectly. The election restriction now keeps server 4 from winning: its log ends in an earlier
    term.
  watch: Two entries commit together, and server 4 is denied votes.
  chapter: crashes
  position: 260
  expects: { violated: [], answered: 2, drops: [crashed, partition] }
  point:
    control: none
    at_ms: 760
    sentence: >
      An entry of the leader's own term reaches a majority, and commits the older entry with it.
      Server 4 can no longer win an election.
    proof: >
      rule(name = commit, node = 0, round = 4, sequence = 3, time_ms <= at_ms) and elected(node = 0,
      round = 4) and executed(node = 0, round = 2, sequence = 2, time_ms > 700) and rule(name =
      worse-log, time_ms > at_ms) and not elected(node = 4, time_ms > at_ms)

protocol: raft
clients: 3
until_ms: 2000
latency: { model: constant, ms: 10 }
workload: { requests: 0 }
settings:
  election_min_ms: 100000
  election_max_ms: 100000
  no_op: false
  client_timeout_ms: 100000
script:
  - { at_ms: 1, do: time-out, node: 4 }
  - { at_ms: 100, do: request, client: 5 }
  - { at_ms: 200, do: time-out, node: 0 }
  - { at_ms: 300, until_ms: 400, do: partition, groups: [[0, 1], [2, 3, 4]] }
  - { at_ms: 300, do: request, client: 6 }
  - { at_ms: 400, do: crash, node: 0 }
  - { at_ms: 420, do: time-out, node: 4 }
  - { at_ms: 445, until_ms: 500, do: partition, groups: [[0, 1, 2, 3], [4]] }
  - { at_ms: 445, do: request, client: 5 }
  - { at_ms: 500, do: crash, node: 4 }
  - { at_ms: 500, until_ms: 800, do: partition, groups: [[0, 1, 2], [3, 4]] }
  - { at_ms: 510, do: restart, node: 0 }
  - { at_ms: 520, do: time-out, node: 0 }
  - { at_ms: 600, do: time-out, node: 0 }
  - { at_ms: 700, do: request, client: 7 }
  - { at_ms: 800, do: crash, node: 0 }
  - { at_ms: 800, do: restart, node: 4 }
  - { at_ms: 820, do: time-out, node: 4 }
  - { at_ms: 900, do: time-out, node: 4 }
