preset:
  title: Rack failure with rack awareness
  description: >
    A rack fails, and five of ten DataNodes crash with it. Thanks to rack awareness, every block has
    a replica in the other rack.
  watch: All 100 blocks stay available.
  chapter: crashes
  position: 220
  counterpart: rack-goes-dark-random
  expects: { violated: [], answered: 1, views: { max: 2 }, drops: [crashed] }
  point:
    control: placement
    at_ms: 5500
    sentence: >
      A whole rack is down. Rack awareness has put replicas of every block in both racks, so all
      blocks stay available.
    proof: >
      scenario("settings.placement") == "rack-aware" and count(fault(name = crash, time_ms < at_ms))
      == 5 and crashes_of(1, 5) == 5 and holds(readable) and short_blocks == 0
    chart: blocks

protocol: hadoop
cast: { workers: 10 }
latency: { model: constant, ms: 2 }
until_ms: 12000
settings: { blocks: 100, map_ms: 100, placement: rack-aware }
script:
  - { at_ms: 5000, do: crash, node: 1 }
  - { at_ms: 5000, do: crash, node: 2 }
  - { at_ms: 5000, do: crash, node: 3 }
  - { at_ms: 5000, do: crash, node: 4 }
  - { at_ms: 5000, do: crash, node: 5 }
