preset:
  title: Certificates, but never a three-chain
  description: >
    The leader changes in every view, and one of the four replicas has crashed. A commit needs four
    views in a row with live leaders, and there are only ever three.
  watch: >
    Block after block is certified, but a gap breaks every chain. Set the views per leader to 4.
  chapter: crashes
  position: 80
  counterpart: hotstuff-dead-leader
  expects: { violated: [progress], answered: 0, views: 16, drops: [crashed] }
  point:
    control: "views_per_leader:1..4"
    at_ms: 2200
    sentence: >
      A commit needs four live leaders in a row, but every fourth view belongs to the crashed
      replica 3. Blocks are certified, and none commits.
    proof: >
      down == 1 and sent(kind = new-view, round = 4, to = 3) and sent(kind = new-view, round = 8, to
      = 3) and count(reached(name = certified, time_ms <= at_ms)) == 4 and rule(name = gap, time_ms
      <= at_ms) and not executed

protocol: hotstuff
latency: { model: constant, ms: 10 }
workload: { requests: 1 }
settings: { views_per_leader: 1 }
script:
  - { do: crash, node: 3 }
