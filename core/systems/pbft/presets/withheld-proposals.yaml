preset:
  title: The primary ignores one backup
  description: >
    A Byzantine primary withholds all messages from one backup. The other three replicas form a
    quorum without it. Checkpoints and state transfer let it catch up.
  watch: One replica learns of decisions only through checkpoints.
  chapter: byzantine
  position: 370
  expects: { violated: [], answered: 12, drops: [withheld] }
  point:
    control: "checkpoint_interval:2..10"
    at_ms: 3626
    sentence: >
      The primary sends replica 3 nothing, so it has executed nothing. It catches up only from a
      checkpoint, which replica 1 sends it.
    proof: >
      byzantine == 1 and not delivered(from = 0, to = 3) and not executed(node = 3, time_ms <=
      at_ms) and sent(kind = state-reply, from = 1, to = 3, sequence = 8, time_ms <= at_ms) and
      state_transfer(node = 3, sequence = 8, time_ms > at_ms)
    messages: state-reply

workload: { requests: 12, gap_ms: 200 }
settings: { checkpoint_interval: 4 }
script:
  - { do: corrupt, node: 0, behaviour: withhold, to: [3] }
