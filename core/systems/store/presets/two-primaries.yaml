preset:
  title: >
    Split brain: two primaries
  description: >
    A network partition isolates the primary with one client, and a backup takes over on the other
    side. Both acknowledge writes: split brain. When the partition heals, the old primary steps down
    and discards its unreplicated writes.
  watch: Two primaries at once, and what happens to the old primary's writes.
  chapter: beyond-the-bound
  position: 230
  expects:
    violated: [fresh, atomic]
    answered: { min: 150, max: 199 }
    views: { min: 1, max: 4 }
    drops: [partition]
  point:
    control: ack
    at_ms: 1665
    sentence: >
      Replica 1 took over, but the old primary is only cut off and still accepts writes. Split
      brain: client 4 reads a stale value.
    proof: >
      rule(name = take-over, node = 1, time_ms < at_ms) and down == 0 and response(node = 3, read =
      false, time_ms > 1150, time_ms < at_ms) and near(first(violated(fresh)).time_ms, at_ms, 1) and
      first(violated(fresh)).node == 4
    violation: true

protocol: store
nodes: 3
clients: 2
settings: { mode: primary, ack: one, failover: timeout, timeout_ms: 400 }
workload: { requests: 100, gap_ms: 20 }
script:
  - { at_ms: 600, do: partition, groups: [[0, 3], [1, 2, 4]], until_ms: 6000 }
