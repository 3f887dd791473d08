preset:
  title: Snapshots and log compaction
  description: >
    With log compaction, each server takes a snapshot every five entries and discards the log up to
    it. Server 4 is down so long that the entries it needs are discarded. The leader sends it
    InstallSnapshot instead.
  watch: InstallSnapshot after 6000 ms, and how few entries follow it.
  chapter: crashes
  position: 160
  expects: { violated: [], answered: 15, drops: [crashed] }
  point:
    control: snapshot_every
    at_ms: 6088
    sentence: >
      The entries that server 4 missed are already compacted. So the leader sends it a snapshot of
      the state instead.
    proof: >
      rule(name = compact, node = 0, time_ms < 6000) and fault(name = restart, time_ms = 6000) and
      sent(kind = install-snapshot, to = 4, time_ms > 6000, time_ms <= at_ms) and
      state_transfer(node = 4, time_ms > at_ms)
    nodes: [0, 4]
    messages: install-snapshot

protocol: raft
workload: { requests: 15, gap_ms: 200 }
settings: { timeouts_ms: [400, 600, 800, 1000, 1200], snapshot_every: 5 }
script:
  - { at_ms: 1000, do: crash, node: 4 }
  - { at_ms: 6000, do: restart, node: 4 }
