preset:
  title: >
    CAP: availability during a partition
  description: >
    A network partition splits five replicas three and two. With R = W = 1, both sides stay
    available, but each misses the other's writes and returns stale values. During a partition you
    must give up availability or consistency: the CAP theorem.
  watch: Both sides respond, with different values.
  chapter: beyond-the-bound
  position: 170
  counterpart: cut-three-of-five
  expects: { violated: [fresh, atomic], answered: 160, views: 0, drops: [partition] }
  point:
    control: w
    at_ms: 5504
    sentence: >
      CAP: with R = W = 1, both sides of the partition stay available. But each misses the other's
      writes, so client 6 reads a stale value.
    proof: >
      max(response.replies) == 1 and all_answered and lost(kind = write, reason = partition, from =
      5) and lost(kind = write, reason = partition, from = 6) and
      near(first(violated(fresh)).time_ms, at_ms, 1) and first(violated(fresh)).node == 6
    violation: true

protocol: store
nodes: 5
clients: 2
settings: { timeout_ms: 400, r: 1, w: 1 }
workload: { requests: 80, gap_ms: 20 }
script:
  - { at_ms: 600, do: partition, groups: [[0, 1, 2, 5], [3, 4, 6]], until_ms: 6000 }
