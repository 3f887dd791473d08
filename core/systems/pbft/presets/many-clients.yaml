preset:
  title: Batching and checkpoints
  description: >
    Eight clients send 48 requests. With batching, the primary orders several waiting requests under
    one sequence number. Every 10 sequence numbers, a checkpoint lets replicas discard old log
    entries.
  watch: Fewer sequence numbers than requests, and a stable checkpoint that truncates the log.
  chapter: normal
  position: 40
  expects: { violated: [], answered: 48, views: 0 }
  point:
    control: "checkpoint_interval:2..20"
    at_ms: 1262
    sentence: >
      Batches fit many requests into 10 sequence numbers. A quorum confirms the state after them, so
      each replica discards those log entries.
    proof: >
      count(rule(name = stable, sequence = 10, time_ms <= at_ms)) == servers and
      count(response(time_ms <= at_ms)) > 3 * 10 and scenario("settings.batch") > 1
    nodes: [0, 1, 2, 3]
    messages: checkpoint

clients: 8
settings: { batch: 8 }
workload: { requests: 6, gap_ms: 50 }
