preset:
  title: >
    No quorum: reads and writes time out
  description: >
    Two of three replicas are down, so every operation misses its quorum and times out. Writes fail
    while they look up the version. Set Versioning to Client counter, and a failed write stays on
    one replica: such a partial write is not rolled back.
  watch: Both clients time out until the replicas restart.
  chapter: crashes
  position: 140
  expects: { violated: [], answered: { min: 20, max: 26 }, views: 0 }
  point:
    control: stamp
    at_ms: 1420
    sentence: >
      Replica 0 alone is no quorum, so every operation times out. Writes fail while they look up the
      version, before anything is stored.
    proof: >
      crashes_of(1, 2) == 2 and crashes_of(0, 0) == 0 and failure(read = false, time_ms < at_ms) and
      not response(time_ms > 500, time_ms < 1600) and not rule(name = write, time_ms > 450, time_ms
      < 1600) and not rule(name = store, time_ms > 450, time_ms < 1600)

protocol: store
clients: 2
settings: { timeout_ms: 400, write_back: true }
workload: { requests: 14, gap_ms: 100 }
script:
  - { at_ms: 500, do: crash, node: 1 }
  - { at_ms: 500, do: crash, node: 2 }
  - { at_ms: 1600, do: restart, node: 1 }
  - { at_ms: 1600, do: restart, node: 2 }
