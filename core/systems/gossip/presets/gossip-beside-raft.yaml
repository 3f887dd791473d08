preset:
  title: >
    Side by side: a CRDT and Raft
  description: >
    A partition cuts off one of three nodes until 800 ms, and each side gets one update. The CRDT
    counter stays available: both sides apply theirs at once, and each misses the other's. Raft
    stays linearizable: the client on the minority side must wait.
  watch: Node 2 applies its update at 450 ms. Raft answers that write only after the partition.
  chapter: partitions
  position: 100
  expects: { violated: [], answered: 0 }
  point:
    control: partition.duration_ms
    at_ms: 590
    sentence: >
      A CRDT stays available in a partition: both sides accept updates at once. The price is that
      their values differ until it heals.
    proof: >
      reached(name = updated, node = 0, time_ms = 400) and reached(name = updated, node = 2, time_ms
      = 450) and first(healed).time_ms > at_ms and first(reached(name = merged, node = 2)).time_ms >
      first(healed).time_ms and residue == 0

protocol: gossip
nodes: 3
latency: { model: constant, ms: 20 }
until_ms: 2400
settings: { period_ms: 50, updates: 0 }
script:
  - { do: partition, groups: [[0, 1], [2]], until_ms: 800 }
  - { at_ms: 400, do: update, node: 0 }
  - { at_ms: 450, do: update, node: 2, amount: 2 }
