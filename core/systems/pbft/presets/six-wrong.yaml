preset:
  title: >
    Six replicas, quorum of three: split brain
  description: >
    Among six replicas, two quorums of three need not intersect. A network partition then causes
    split brain: each side commits its own requests, with no Byzantine replica at all.
  watch: The two sides execute different requests, although every replica is honest.
  chapter: beyond-the-bound
  position: 570
  counterpart: six-right
  expects: { violated: [agreement], answered: 10, views: { min: 3 }, drops: [partition] }
  point:
    control: "quorum:3..4"
    at_ms: 3440
    sentence: >
      Two quorums of 3 among 6 need not overlap. So each side of the partition commits its own
      request at sequence number 1: split brain, with no traitor.
    proof: >
      servers == 6 and byzantine == 0 and lost(reason = partition) and first(reached(name =
      committed)).votes == 3 and count(executed(sequence = 1, time_ms <= at_ms)) == 6 and
      violated(agreement).time_ms <= at_ms and report("replicas.0.executed.0.value") == "c6#1" and
      report("replicas.3.executed.0.value") == "c7#1"
    violation: true

nodes: 6
clients: 2
quorum: 3
script:
  - { do: partition, groups: [[0, 1, 2, 6], [3, 4, 5, 7]] }
