preset:
  title: >
    CAP: consistency during a partition
  description: >
    A network partition splits five replicas three and two, with a client on each side. With R = W =
    3, only the majority side has a quorum. No read is stale, but the minority side is unavailable:
    the CAP theorem's trade-off.
  watch: One client gets responses; the other times out until the partition heals.
  chapter: partitions
  position: 160
  counterpart: cut-one-of-five
  expects: { violated: [], answered: { min: 20, max: 30 }, views: 0, drops: [partition] }
  point:
    control: r
    at_ms: 1490
    sentence: >
      CAP: only the side with three replicas has a quorum. Client 6 on the other side times out:
      unavailable, but never stale.
    proof: >
      failure(node = 6, time_ms < at_ms) and not failure(node = 5) and response(node = 5, time_ms >
      700, time_ms < at_ms) and not response(node = 6, time_ms > 700, time_ms < 3000) and
      min(response.replies) == 3 and holds(fresh)

protocol: store
nodes: 5
clients: 2
settings: { timeout_ms: 400 }
workload: { requests: 16, gap_ms: 100 }
script:
  - { at_ms: 600, do: partition, groups: [[0, 1, 2, 5], [3, 4, 6]], until_ms: 3000 }
