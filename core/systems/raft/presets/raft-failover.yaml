preset:
  title: Election, replication and failover
  description: >
    Server 0 wins the first leader election, replicates a command and crashes. Server 1 times out
    next, and becomes the leader of term 2. When server 0 restarts, it follows the new leader and
    catches up.
  watch: >
    The timeout pies: the first one to fill starts an election.
  chapter: crashes
  position: 20
  expects: { violated: [], answered: 3, drops: [crashed] }
  point:
    control: n

protocol: raft
latency: { model: uniform, min_ms: 22, max_ms: 30 }
settings:
  election_min_ms: 150
  election_max_ms: 300
  heartbeat_ms: 60
  client_timeout_ms: 200
  timeouts_ms: [150, 200, 240, 270, 300]
workload: { requests: 0 }
script:
  - { at_ms: 190, do: request }
  - { at_ms: 380, do: crash, node: 0 }
  - { at_ms: 480, do: request }
  - { at_ms: 850, do: request }
  - { at_ms: 1100, do: restart, node: 0 }
