preset:
  title: >
    Two of five crash: a majority remains
  description: >
    Two followers crash. The leader and the other two are still a majority, so commands keep
    committing: 2f + 1 servers tolerate f crashes.
  watch: Entries commit as soon as three servers store them.
  chapter: crashes
  position: 40
  expects: { violated: [], answered: 10, drops: [crashed] }
  point:
    control: crash-the-leader
    at_ms: 1775
    sentence: >
      Two servers are down, but the other three are a majority, so commands still commit: 2f + 1
      servers tolerate f crashes.
    proof: >
      down == 2 and servers == 2 * down + 1 and rule(name = commit, time_ms > 1500, time_ms <=
      at_ms) and all_answered

protocol: raft
settings: { timeouts_ms: [400, 600, 800, 1000, 1200] }
workload: { requests: 10 }
script:
  - { at_ms: 1500, do: crash, node: 3 }
  - { at_ms: 1500, do: crash, node: 4 }
