preset:
  title: A partition with no quorum on either side
  description: >
    A network partition splits the replicas 2 and 2. Neither side has a quorum of 3, so nothing
    commits: pBFT stays safe but is unavailable. When the partition heals, the protocol resumes.
  watch: Nothing commits while the partition lasts.
  chapter: partitions
  position: 240
  expects: { violated: [], answered: 5, drops: [partition] }
  point:
    control: "quorum:2..3"
    at_ms: 1000
    sentence: >
      Each side of the partition has 2 replicas, and a quorum is 3. So neither side commits: pBFT
      gives up availability to stay safe.
    proof: >
      scenario("script.0.groups.0.1") == 1 and scenario("script.0.groups.1.0") == 2 and servers == 4
      and lost(reason = partition, time_ms <= at_ms) and first(reached(name = committed)).votes == 3
      and not reached(name = committed, time_ms > 500, time_ms < 6000) and holds(agreement)

script:
  - { at_ms: 500, do: partition, groups: [[0, 1], [2, 3]], until_ms: 6000 }
