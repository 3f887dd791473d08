preset:
  title: State transfer from a Byzantine replica
  description: >
    After a partition, replica 3 needs a state transfer. The first replica that it asks is Byzantine
    and sends a wrong state with a valid checkpoint certificate. The digest does not match, so
    replica 3 asks the next one.
  watch: The wrong state is rejected, and another replica is asked.
  chapter: byzantine
  position: 460
  expects: { violated: [], answered: 20, views: 0, drops: [partition] }
  point:
    control: none
    at_ms: 1965
    sentence: >
      Replica 0 sends replica 3 a wrong state. Its digest is not the one that a quorum confirmed, so
      replica 3 refuses it, and asks another replica.
    proof: >
      sent(kind = state-reply, from = 0, to = 3, time_ms <= at_ms) and delivered(kind = state-reply,
      from = 0, to = 3, lie = true, time_ms > at_ms) and rule(name = refuse-state, node = 3, time_ms
      > at_ms) and sent(kind = state-request, from = 3, to = 1, time_ms > at_ms) and
      state_transfer(node = 3, time_ms > at_ms)
    nodes: [0, 3]
    messages: state-reply

latency: { model: constant, ms: 10 }
workload: { requests: 20, gap_ms: 100 }
settings: { checkpoint_interval: 2 }
script:
  - { do: corrupt, node: 0, behaviour: lying-state }
  - { until_ms: 1500, do: partition, groups: [[0, 1, 2], [3]] }
