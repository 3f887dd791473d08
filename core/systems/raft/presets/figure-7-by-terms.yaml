preset:
  title: Figure 7 with fast backtracking
  description: >
    The same seven logs, with fast backtracking. A follower that rejects AppendEntries reports the
    conflicting term and its first index, so the leader skips a whole term per retry.
  watch: No follower rejects AppendEntries more than twice.
  chapter: crashes
  position: 240
  expects: { violated: [], answered: 1 }
  point:
    control: by_term
    at_ms: 165
    sentence: >
      With fast backtracking, the leader skips a whole term per rejection. Two rejections find where
      the log of server 6 diverges.
    proof: >
      scenario("settings.by_term") and count(rule(name = gap, node = 6)) == 2 and count(rule(name =
      gap, node = 6, time_ms <= at_ms)) == 2 and rule(name = overwrite, node = 6, sequence = 4)
    chart: logs

protocol: raft
nodes: 7
until_ms: 3000
latency: { model: constant, ms: 10 }
workload: { requests: 0 }
settings:
  election_min_ms: 100000
  election_max_ms: 100000
  no_op: false
  by_term: true
  logs: [1114455666, 111445566, 1114, 11144556666, 111445566677, 1114444, 11122233333]
script:
  - { at_ms: 100, do: time-out, node: 0 }
  - { at_ms: 1000, do: request }
