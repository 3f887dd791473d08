preset:
  title: A partition isolates one backup
  description: >
    A network partition isolates one backup while the other three continue. When it heals, the
    backup has missed whole checkpoints and catches up by state transfer.
  watch: How far it falls behind, and how it catches up.
  chapter: partitions
  position: 250
  expects: { violated: [], answered: 12, views: 0, drops: [partition] }
  point:
    control: "checkpoint_interval:2..10"
    at_ms: 3300
    sentence: >
      The 3 connected replicas are a quorum, and go on. Replica 3 falls behind their checkpoint, and
      will need a state transfer.
    proof: >
      lost(reason = partition, to = 3, time_ms <= at_ms) and count(executed(sequence = 7, time_ms <=
      at_ms)) == 3 and not executed(node = 3, sequence > 1, time_ms <= at_ms) and rule(name =
      stable, time_ms <= at_ms) and state_transfer(node = 3, time_ms > at_ms)

workload: { requests: 12, gap_ms: 300 }
settings: { checkpoint_interval: 4 }
script:
  - { at_ms: 500, do: partition, groups: [[0, 1, 2], [3]] }
  - { at_ms: 3500, do: heal }
