preset:
  title: A timing failure looks like a crash
  description: >
    No node crashes. For 2 s, one node's heartbeats arrive 600 ms late: a timing failure. The others
    cannot tell it from a crash, and suspect the node.
  watch: The suspected node is alive all the time.
  chapter: timing
  position: 70
  expects: { violated: [accuracy], answered: 0 }
  point:
    control: timeout_ms
    at_ms: 2350
    sentence: >
      Node 3 is alive, and its heartbeats are still on their way. The others hear the same silence
      as after a crash, and suspect it.
    proof: >
      crashes_of(0, 3) == 0 and count(suspected(peer = 3, time_ms > 2000, time_ms < at_ms)) == 3 and
      not delivered(from = 3, time_ms > 2000, time_ms < at_ms) and sent(from = 3, time_ms > 2000,
      time_ms < at_ms) and not lost and violated
    violation: true

protocol: detector
until_ms: 6000
script:
  - { at_ms: 2000, do: slow, from: 3, extra_ms: 600, until_ms: 4000 }
