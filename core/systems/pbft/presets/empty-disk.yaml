preset:
  title: State transfer after disk loss
  description: >
    A backup restarts with an empty disk and recovers by state transfer. It fetches the last stable
    checkpoint from a replica that certified it, and verifies the digest.
  watch: The backup installs the checkpoint without executing the requests that it covers.
  chapter: crashes
  position: 120
  counterpart: all-forget
  expects: { violated: [], answered: 12, views: 0, drops: [crashed] }
  point:
    control: "checkpoint_interval:2..10"
    at_ms: 2544
    sentence: >
      Replica 2 has lost its disk. It need not execute the first 4 requests again: the others send
      it a checkpoint that a quorum has confirmed.
    proof: >
      rolled_back(node = 2, time_ms <= at_ms) and rule(name = stable, sequence = 4, time_ms <=
      at_ms) and sent(kind = state-reply, to = 2, sequence = 4, time_ms <= at_ms) and
      state_transfer(node = 2, sequence = 4, time_ms > at_ms) and not executed(node = 2, sequence <=
      4, time_ms >= 2500)
    messages: state-reply

workload: { requests: 12, gap_ms: 200 }
settings: { checkpoint_interval: 4 }
script:
  - { at_ms: 2000, do: crash, node: 2 }
  - { at_ms: 2500, do: restart, node: 2, keeps: nothing }
