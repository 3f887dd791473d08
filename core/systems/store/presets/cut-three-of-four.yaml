preset:
  title: A partition with no majority quorum
  description: >
    A network partition splits four replicas two and two. A majority quorum is three, so both sides
    are unavailable. Four replicas tolerate no more failures than three.
  watch: All four replicas are up, yet both clients time out.
  chapter: partitions
  position: 180
  expects: { violated: [], answered: { min: 14, max: 24 }, views: 0, drops: [partition] }
  point:
    control: r
    at_ms: 1581
    sentence: >
      A majority of four replicas is three, and each side has only two. All replicas are up, yet
      both clients time out.
    proof: >
      servers == 4 and min(response.replies) == 3 and crashes_of(0, 3) == 0 and failure(node = 4,
      time_ms < at_ms) and failure(node = 5, time_ms < at_ms) and not response(time_ms > 700,
      time_ms < 2500)

protocol: store
nodes: 4
clients: 2
settings: { timeout_ms: 400 }
workload: { requests: 14, gap_ms: 100 }
script:
  - { at_ms: 600, do: partition, groups: [[0, 1, 4], [2, 3, 5]], until_ms: 2500 }
