preset:
  title: Correlated failure with round-robin placement
  description: >
    The same correlated failure of 10 of 40 DataNodes. Round-robin placement puts each block on
    three neighbours, so there are only 40 replica sets (copysets). None lies entirely within the
    ten.
  watch: The same disks fail, but no data is lost.
  chapter: crashes
  position: 260
  counterpart: ten-at-once
  expects: { violated: [], answered: 1, views: { max: 2 } }
  point:
    control: placement
    at_ms: 8000
    sentence: >
      Round-robin placement puts each block on three neighbours. The 10 failed disks include no
      three neighbours, so no block is lost.
    proof: >
      scenario("settings.placement") == "in-turn" and count(fault(name = restart, time_ms <= at_ms))
      == 10 and holds(durable) and short_blocks == 0
    chart: blocks

protocol: hadoop
cast: { workers: 40 }
latency: { model: constant, ms: 1 }
until_ms: 12000
settings: { blocks: 800, map_ms: 100, store_ms: 0, placement: in-turn }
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
