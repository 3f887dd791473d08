preset:
  title: >
    Six replicas, quorum of four: safe
  description: >
    A network partition splits six replicas 3 and 3, with a client on each side. The quorum is four,
    so neither side commits while the partition lasts.
  watch: Neither side commits; after the partition heals, they agree.
  chapter: partitions
  position: 300
  counterpart: six-wrong
  expects: { violated: [], answered: 6, drops: [partition] }
  point:
    control: "quorum:3..4"
    at_ms: 400
    sentence: >
      A quorum of 4 among 6 cannot form on both sides of a partition. Here each side has 3, so both
      wait, and nobody disagrees.
    proof: >
      servers == 6 and scenario("script.0.groups.1.0") == 3 and lost(reason = partition, time_ms <=
      at_ms) and first(reached(name = committed)).votes == 4 and not executed(time_ms < 6000) and
      holds(agreement)

nodes: 6
clients: 2
workload: { requests: 3 }
script:
  - { do: partition, groups: [[0, 1, 2, 6], [3, 4, 5, 7]], until_ms: 6000 }
