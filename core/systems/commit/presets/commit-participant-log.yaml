preset:
  title: Recovery from a participant's log
  description: >
    Participant 2 crashes after its yes vote and misses the decision. Its vote is on stable storage,
    so after its restart it is still in doubt, and asks instead of aborting.
  watch: Participant 2 restarts in doubt at 50 ms.
  chapter: crashes
  position: 70
  expects: { violated: [], answered: 0 }
  point:
    control: broken
    at_ms: 55
    sentence: >
      Participant 2 restarts and finds its yes vote in its log. The others may have committed, so it
      asks instead of aborting.
    proof: >
      sent(kind = vote-yes, from = 2) and fault(name = restart, node = 2, time_ms < at_ms) and
      rule(name = ask, node = 2, time_ms <= at_ms) and aborted == 0 and committed == 3

protocol: commit
latency: { model: constant, ms: 10 }
script:
  - { at_ms: 15, do: crash, node: 2 }
  - { at_ms: 50, do: restart, node: 2 }
