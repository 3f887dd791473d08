preset:
  title: >
    Figure 8: on a majority, but not committed
  description: >
    Raft's commit rule: a leader commits by counting copies only for entries of its own term. An
    entry of term 2 reaches three of five servers in term 4, so it stays uncommitted. The leader
    crashes, and server 4 is elected with an entry of a later term and overwrites it.
  watch: Index 2 is on three servers at 660 ms, and is overwritten after 820 ms.
  chapter: crashes
  position: 250
  expects: { violated: [], answered: 1, drops: [crashed, partition] }
  point:
    control: broken
    at_ms: 680
    sentence: >
      The entry of term 2 is on a majority, yet not committed: server 4, whose log ends in term 3,
      can still win and overwrite it.
    proof: >
      rule(name = write, node = 0, round = 2, sequence = 2) and rule(name = write, node = 4, round =
      3) and delivered(kind = appended, from = 2, sequence = 2, time_ms <= at_ms) and not rule(name
      = commit, node = 0, sequence >= 2) and elected(node = 4, time_ms > at_ms) and
      count(erased(round = 2, sequence = 2, time_ms > at_ms)) == 2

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
  - { at_ms: 500, until_ms: 700, do: partition, groups: [[0, 1, 2], [3, 4]] }
  - { at_ms: 510, do: restart, node: 0 }
  - { at_ms: 520, do: time-out, node: 0 }
  - { at_ms: 600, do: time-out, node: 0 }
  - { at_ms: 700, do: crash, node: 0 }
  - { at_ms: 700, do: restart, node: 4 }
  - { at_ms: 720, do: time-out, node: 4 }
  - { at_ms: 800, do: time-out, node: 4 }
