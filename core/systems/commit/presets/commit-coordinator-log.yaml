preset:
  title: Recovery from the coordinator's log
  description: >
    The decision to commit reaches only participant 1, and the coordinator crashes. It wrote the
    decision to stable storage first, so after its restart it sends the same decision again.
  watch: The coordinator's log survives the crash.
  chapter: crashes
  position: 60
  expects: { violated: [], answered: 0 }
  point:
    control: broken
    at_ms: 105
    sentence: >
      Participant 1 has already committed. The restarted coordinator finds that decision in its log
      and repeats it, so all agree.
    proof: >
      reached(name = committed, node = 1, time_ms < at_ms) and fault(name = restart, node = 0,
      time_ms < at_ms) and rule(name = resend, node = 0, time_ms <= at_ms) and committed == 3

protocol: commit
latency: { model: constant, ms: 10 }
script:
  - { at_ms: 20, do: cut, from: 0, to: 2, kinds: [commit], until_ms: 21 }
  - { at_ms: 20, do: cut, from: 0, to: 3, kinds: [commit], until_ms: 21 }
  - { at_ms: 25, do: crash, node: 0 }
  - { at_ms: 100, do: restart, node: 0 }
