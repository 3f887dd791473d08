preset:
  title: Two overlapping partitions
  description: >
    A second network partition cuts across the first. For 3 s every replica is isolated from all
    others; then the partitions heal one after the other.
  watch: No quorum until the second partition ends too.
  chapter: partitions
  position: 290
  expects: { violated: [], answered: 5, drops: [partition] }
  point:
    control: none
    at_ms: 2500
    sentence: >
      Two partitions cross, and leave every replica alone. Healing one only makes pairs, so no
      quorum of 3 forms until both have ended.
    proof: >
      count(fault(name = partition, time_ms <= at_ms)) == 2 and not delivered(from < 4, to < 4,
      time_ms > 2100, time_ms < 5000) and delivered(from < 4, to < 4, time_ms > 5000, time_ms <
      8000) and not reached(name = prepared, time_ms > 500, time_ms < 8000) and reached(name =
      committed, time_ms > 8000).votes == 3

script:
  - { at_ms: 500, do: partition, groups: [[0, 1], [2, 3]], until_ms: 5000 }
  - { at_ms: 2000, do: partition, groups: [[0, 2], [1, 3]], until_ms: 8000 }
