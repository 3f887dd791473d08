preset:
  title: An asymmetric partition
  description: >
    In this asymmetric network partition the primary receives from the backups, but cannot reach
    them. It receives their VIEW-CHANGE messages and joins the view that replaces it.
  watch: Messages reach replica 0, and none from it reach another replica.
  chapter: partitions
  position: 270
  expects: { violated: [], answered: 12, views: { min: 1 }, drops: [partition] }
  point:
    control: view_timeout_ms
    at_ms: 2600
    sentence: >
      Replica 0 hears the backups, but cannot reach them. So they have replaced it, and it follows
      the new primary, replica 1.
    proof: >
      lost(reason = partition, from = 0, time_ms <= at_ms) and not lost(to = 0) and count(rule(name
      = suspect, time_ms <= at_ms)) == 3 and rule(name = new-view, node = 1, time_ms <= at_ms) and
      entered(node = 0, round = 1, time_ms <= at_ms) and executed(node = 0, sequence = 2, time_ms <=
      at_ms)

workload: { requests: 12 }
settings: { checkpoint_interval: 4 }
script:
  - { at_ms: 500, do: partition, groups: [[1, 2, 3], [0]], one_way: true, until_ms: 5000 }
