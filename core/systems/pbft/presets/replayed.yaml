preset:
  title: A replay attack
  description: >
    A Byzantine primary replays each of its messages 700 ms later. The replay attack has no effect:
    no PRE-PREPARE, vote or request is accepted twice.
  watch: Replayed messages that change nothing.
  chapter: byzantine
  position: 450
  expects: { violated: [], answered: 5, views: 0 }
  point:
    control: none
    at_ms: 480
    sentence: >
      The primary replays its old PRE-PREPARE for m1. That sequence number is already decided, so
      nobody votes or executes again.
    proof: >
      count(delivered(kind = pre-prepare, to = 1, sequence = 1)) == 2 and delivered(kind =
      pre-prepare, sequence = 1, time_ms > at_ms) and byzantine == 1 and count(executed(sequence =
      1, time_ms <= at_ms)) == servers and not sent(kind = prepare, sequence = 1, time_ms > at_ms)
      and not executed(sequence = 1, time_ms > at_ms)
    messages: pre-prepare

script:
  - { do: corrupt, node: 0, behaviour: replay, after_ms: 700 }
