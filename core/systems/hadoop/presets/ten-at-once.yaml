preset:
  title: Correlated failure with random placement
  description: >
    A correlated failure wipes the disks of 10 of 40 DataNodes. With random placement of 800 blocks,
    some blocks have all three replicas on those ten.
  watch: Only a few blocks are lost, but the job cannot finish without them.
  chapter: beyond-the-bound
  position: 250
  counterpart: ten-at-once-in-turn
  expects: { violated: [durable, readable], answered: 0, views: { max: 2 } }
  point:
    control: placement
    at_ms: 8500
    sentence: >
      Random placement uses so many sets of three DataNodes that a large failure likely covers some.
      These 10 disks held all replicas of 19 blocks.
    proof: >
      scenario("settings.placement") == "random" and count(fault(name = restart, time_ms < at_ms))
      == 10 and violated(durable) and short_blocks == 19
    violation: true
    chart: blocks

protocol: hadoop
cast: { workers: 40 }
latency: { model: constant, ms: 1 }
until_ms: 12000
settings: { blocks: 800, map_ms: 100, store_ms: 0, placement: random }
script:
  - { at_ms: 8000, do: restart, node: 1, keeps: nothing }
  - { at_ms: 8000, do: restart, node: 2, keeps: nothing }
  - { at_ms: 8000, do: restart, node: 5, keeps: nothing }
  - { at_ms: 8000, do: restart, node: 8, keeps: nothing }
  - { at_ms: 8000, do: restart, node: 12, keeps: nothing }
  - { at_ms: 8000, do: restart, node: 17, keeps: nothing }
  - { at_ms: 8000, do: restart, node: 21, keeps: nothing }
  - { at_ms: 8000, do: restart, node: 26, keeps: nothing }
  - { at_ms: 8000, do: restart, node: 30, keeps: nothing }
  - { at_ms: 8000, do: restart, node: 35, keeps: nothing }
