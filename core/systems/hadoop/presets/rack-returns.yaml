preset:
  title: Rack awareness after a partition
  description: >
    A partition cuts off the second rack, so the job writes all replicas to the first. When it
    heals, rack awareness copies each block to the second rack, and deletes the surplus replica in
    the first. Then the first rack fails, and every block is still available.
  watch: >
    The Blocks chart after 9 s: one replica of each block moves to the second rack.
  chapter: beyond-the-bound
  position: 240
  expects: { violated: [], answered: 1, views: { max: 2 } }
  point:
    control: placement
    at_ms: 12500
    sentence: >
      When the partition healed, rack awareness moved one replica of each block to the second rack.
      So they survive the failure of the first.
    proof: >
      count(rule(name = spread, time_ms > first(healed).time_ms)) == 4 and count(rule(name =
      too-many)) == 4 and copies == 4 * 3 and count(fault(name = crash, time_ms < at_ms)) == 3 and
      holds(readable)
    chart: blocks

protocol: hadoop
cast: { workers: 6 }
latency: { model: constant, ms: 20 }
until_ms: 13000
settings: { blocks: 3, reduces: 1 }
script:
  - { at_ms: 0, do: partition, groups: [[0, 1, 2, 3, 7], [4, 5, 6]], until_ms: 9000 }
  - { at_ms: 12000, do: crash, node: 1 }
  - { at_ms: 12000, do: crash, node: 2 }
  - { at_ms: 12000, do: crash, node: 3 }
