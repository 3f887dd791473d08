preset:
  title: A corrupted replica
  description: >
    A block is corrupted on its way to the last DataNode of its pipeline, which here does not verify
    it. The corrupted replica is stored. The block's checksum reveals the error when it is read.
  watch: The corrupted replica in the Blocks chart.
  chapter: omissions
  position: 270
  expects: { violated: [], answered: 1, views: { max: 2 } }
  point:
    control: unverified_writes
    at_ms: 1490
    sentence: >
      DataNode 1 stored a corrupted replica. Its checksum reveals that on reading, and the NameNode
      has an intact replica copied.
    proof: >
      sent(kind = bad-copy, from = 1, time_ms < at_ms) and rule(name = bad, time_ms < at_ms) and
      sent(kind = replicate, time_ms < at_ms) and sent(kind = delete, to = 1, time_ms > at_ms) and
      holds(counts)
    chart: blocks

protocol: hadoop
latency: { model: constant, ms: 20 }
settings: { placement: in-turn, slots: 2, unverified_writes: true }
script:
  - do: omit
    node: 1
    direction: receive
    cause: corruption
    checksum: false
    kinds: [block]
    at_ms: 400
    until_ms: 500
