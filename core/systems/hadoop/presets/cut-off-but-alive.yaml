preset:
  title: A network partition isolates a DataNode
  description: >
    A network partition isolates one DataNode for 3.4 s. It keeps working, but is declared dead, and
    its tasks are re-executed elsewhere. When it reconnects, its results are discarded.
  watch: >
    A false positive: a live DataNode is declared dead.
  chapter: partitions
  position: 280
  expects: { violated: [], answered: 1, views: { max: 2 }, drops: [partition] }
  point:
    control: dead_after_ms
    at_ms: 6300
    sentence: >
      DataNode 1 is only cut off, but to the NameNode that looks like a crash. It is declared dead,
      and its finished map task runs again.
    proof: >
      down == 0 and lost(from = 1, reason = partition) and suspected(peer = 1, time_ms < at_ms) and
      rule(name = mapped, node = 1, time_ms < at_ms) and rule(name = again, time_ms < at_ms) and
      last(rule(name = mapped)).time_ms > at_ms

protocol: hadoop
script:
  - { at_ms: 3600, until_ms: 7000, do: partition, groups: [[1], [0, 2, 3, 4, 5]] }
