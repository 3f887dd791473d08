preset:
  title: A link failure during the shuffle
  description: >
    A link failure separates two DataNodes, but both still reach the NameNode. In the shuffle, a
    reduce task on one cannot fetch a map output from the other. After three fetch failures, the map
    task is re-executed elsewhere.
  watch: Fetch failures for a DataNode whose heartbeats still arrive.
  chapter: partitions
  position: 290
  expects: { violated: [], answered: 1, views: { max: 2 }, drops: [partition] }
  point:
    control: fetch_ms
    at_ms: 12130
    sentence: >
      DataNodes 1 and 2 send heartbeats, but cannot reach each other. After repeated fetch failures,
      their map tasks run again.
    proof: >
      not suspected and lost(kind = fetch, from = 1, to = 2) and lost(kind = fetch, from = 2, to =
      1) and count(rule(name = silent-source)) >= 12 and count(rule(name = unreachable, time_ms <
      at_ms)) == 4 and attempts_again == 4
    chart: tasks

protocol: hadoop
settings: { replication: 2, placement: in-turn }
script:
  - { do: cut, from: 1, to: 2, both: true, at_ms: 3600 }
