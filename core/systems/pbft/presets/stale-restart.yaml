preset:
  title: Restart with stale state
  description: >
    A backup crashes and restarts with stale state (fail-restart). Its last eight disk writes are
    lost: two committed requests and its votes for them.
  watch: What the backup lost, and how the others bring it up to date.
  chapter: crashes
  position: 110
  expects: { violated: [], answered: 8, views: 0, drops: [crashed] }
  point:
    control: none
    at_ms: 2546
    sentence: >
      Replica 2 restarts with stale state: its log ends at m1. The others send it the missing
      requests, with proof that they committed.
    proof: >
      rolled_back(node = 2, time_ms <= at_ms) and executed(node = 2, sequence = 2, time_ms < 1500)
      and not executed(node = 2, sequence = 1, time_ms > 1500) and count(sent(kind = state-reply, to
      = 2, time_ms <= at_ms)) == 3 and executed(node = 2, sequence = 2, time_ms > at_ms) and
      executed(node = 2, sequence = 4, time_ms > at_ms) and not state_transfer
    messages: state-reply

workload: { requests: 8 }
script:
  - { at_ms: 1500, do: crash, node: 2 }
  - { at_ms: 2500, do: restart, node: 2, keeps: stale, lost_writes: 8 }
