preset:
  title: >
    Replication factor 3: two disks fail
  description: >
    With a replication factor of 3, each block is on three of six DataNodes. Two DataNodes lose
    their disks at once. Every block still has a replica and is re-replicated.
  watch: >
    Blocks with only one replica left: the NameNode re-replicates them first.
  chapter: crashes
  position: 200
  counterpart: three-of-three
  expects: { violated: [], answered: 1, views: { max: 2 } }
  point:
    control: replication
    at_ms: 4060
    sentence: >
      DataNodes 1 and 2 have lost their disks. With three replicas, every block still has one, from
      which the NameNode has it copied.
    proof: >
      count(fault(name = restart, time_ms < at_ms)) == 2 and copies == 3 * 10 and holds(durable) and
      rule(name = mend, time_ms < at_ms) and short_blocks == 0
    chart: blocks

protocol: hadoop
cast: { workers: 6 }
settings: { placement: in-turn }
script:
  - { at_ms: 4000, do: restart, node: 1, keeps: nothing }
  - { at_ms: 4000, do: restart, node: 2, keeps: nothing }
