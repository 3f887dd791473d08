preset:
  title: Sloppy quorum and hinted handoff
  description: >
    Two of a key's three replicas are down for 2.5 s. In a sloppy quorum, fallback replicas accept
    their writes and deliver them later: hinted handoff. Writes stay available, but reads do not
    query the fallback replicas.
  watch: Replicas 3 and 4 hold hinted writes for the crashed replicas.
  chapter: crashes
  position: 190
  expects: { violated: [], answered: 20, views: 0, drops: [crashed] }
  point:
    control: hint_ms
    at_ms: 1048
    sentence: >
      Sloppy quorum: replicas 1 and 2 are down, so fallback replicas 3 and 4 accept their writes,
      and hand them over after the restart.
    proof: >
      crashes_of(1, 2) == 2 and delivered(kind = hint, to = 3) and delivered(kind = hint, to = 4)
      and rule(name = hand-over, node = 3, time_ms > 3000) and rule(name = hand-over, node = 4,
      time_ms > 3000) and all_answered
    messages: hint

protocol: store
nodes: 5
clients: 1
settings: { sloppy: 2, stamp: own, timeout_ms: 800 }
workload: { requests: 20, gap_ms: 50, reads_per_mille: 0 }
script:
  - { at_ms: 500, do: crash, node: 1 }
  - { at_ms: 500, do: crash, node: 2 }
  - { at_ms: 3000, do: restart, node: 1 }
  - { at_ms: 3000, do: restart, node: 2 }
