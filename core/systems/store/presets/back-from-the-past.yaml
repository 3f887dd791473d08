preset:
  title: Data loss in a read quorum
  description: >
    Two of three replicas restart with empty disks, one after the other. After this data loss they
    still form a read quorum, which misses an acknowledged write.
  watch: A read that finds the key empty after an acknowledged write.
  chapter: beyond-the-bound
  position: 70
  expects: { violated: [fresh, atomic], answered: 81, views: 0 }
  point:
    control: r
    at_ms: 1384
    sentence: >
      Overlapping quorums help only if replicas keep their data. Replicas 0 and 1 lost their disks,
      so their read quorum misses the write.
    proof: >
      count(fault(name = restart, time_ms < at_ms)) == 2 and scenario("script.2.keeps") == "nothing"
      and response(read = false, time_ms < 800) and response(read = true, time_ms > 1200, time_ms <=
      at_ms, result = "0000000000000000") and violated(fresh)
    violation: true
    nodes: [0, 1, 2, 3]

protocol: store
clients: 2
workload: { requests: 40, gap_ms: 50, reads_per_mille: 1000 }
script:
  - { at_ms: 0, do: request, client: 3, read: false }
  - { at_ms: 800, do: crash, node: 0 }
  - { at_ms: 900, do: restart, node: 0, keeps: nothing }
  - { at_ms: 1100, do: crash, node: 1 }
  - { at_ms: 1200, do: restart, node: 1, keeps: nothing }
