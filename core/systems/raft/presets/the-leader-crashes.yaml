preset:
  title: >
    The leader crashes: a new election
  description: >
    The leader, server 0, crashes, and its heartbeats stop. Server 1 has the shortest election
    timeout of the others and wins the new election. Server 0 restarts as a follower and catches up.
  watch: How long the cluster has no leader, and what the old leader does after its restart.
  chapter: crashes
  position: 30
  expects: { violated: [], answered: 12, drops: [crashed] }
  point:
    control: crash-the-leader
    at_ms: 3000
    sentence: >
      A crash of the leader costs about one election timeout: server 1 is the first to miss the
      heartbeats, and wins term 2.
    proof: >
      elected(node = 0, round = 1) and fault(name = crash, time_ms = 1500) and first(rule(name =
      stand, round = 2)).node == 1 and near(first(elected(node = 1, round = 2)).time_ms - 1500, 600,
      150)
    chart: terms

protocol: raft
settings: { timeouts_ms: [400, 600, 800, 1000, 1200] }
workload: { requests: 12 }
script:
  - { at_ms: 1500, do: crash, node: 0 }
  - { at_ms: 4000, do: restart, node: 0 }
