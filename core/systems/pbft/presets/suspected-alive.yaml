preset:
  title: >
    False positive: a live primary is suspected
  description: >
    Every message from the primary is delayed by 2.5 s: a timing failure. The primary is honest and
    alive, but is replaced anyway. A timeout cannot distinguish a slow node from a crashed one.
  watch: A view change, although no replica crashed.
  chapter: timing
  position: 200
  expects: { violated: [], answered: 5, views: 1 }
  point:
    control: "view_timeout_ms:200..3000"
    at_ms: 2450
    sentence: >
      Replica 0 is only slow: its proposal is still on its way. A timeout cannot tell slow from
      crashed, so replica 1 has replaced it.
    proof: >
      faults(crash) == 0 and byzantine == 0 and rule(name = propose, node = 0, sequence = 2, time_ms
      <= at_ms) and count(delivered(kind = pre-prepare, from = 0, sequence = 2, time_ms > at_ms,
      latency_ms > 2500)) == 3 and rule(name = suspect, time_ms <= at_ms) and rule(name = new-view,
      node = 1, time_ms <= at_ms)
    messages: pre-prepare

script:
  - { at_ms: 500, do: slow, from: 0, extra_ms: 2500, until_ms: 8000 }
