preset:
  title: A partition isolates the primary
  description: >
    A network partition isolates the primary, and the three backups change to view 1. Without a
    quorum the old primary commits nothing, so there is no split brain. It joins the new view after
    the partition heals.
  watch: Two replicas act as primary, but only one has a quorum.
  chapter: partitions
  position: 260
  expects: { violated: [], answered: 12, views: { min: 1 }, drops: [partition] }
  point:
    control: "quorum:1..3"
    at_ms: 3100
    sentence: >
      Replicas 0 and 1 both act as primary. But only replica 1 reaches a quorum, so replica 0
      commits nothing: there is no split brain.
    proof: >
      rule(name = propose, node = 0, round = 0, sequence = 2, time_ms <= at_ms) and not gave_up(node
      = 0, time_ms <= at_ms) and not entered(node = 0, round = 1, time_ms <= at_ms) and rule(name =
      new-view, node = 1, time_ms <= at_ms) and executed(node = 1, sequence = 3, time_ms <= at_ms)
      and not reached(name = committed, node = 0, sequence > 1, time_ms <= at_ms) and lost(reason =
      partition, from = 0) and holds(agreement)

workload: { requests: 12 }
settings: { checkpoint_interval: 4 }
script:
  - { at_ms: 500, do: partition, groups: [[0], [1, 2, 3]] }
  - { at_ms: 5000, do: heal }
