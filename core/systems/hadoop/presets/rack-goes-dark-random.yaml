preset:
  title: Rack failure with random placement
  description: >
    A rack with five of ten DataNodes fails. With random placement, on average one block in twelve
    has all three replicas in that rack.
  watch: Blocks that are unavailable while the rack is down.
  chapter: beyond-the-bound
  position: 230
  counterpart: rack-goes-dark
  expects: { violated: [readable], answered: 1, views: { max: 2 }, drops: [crashed] }
  point:
    control: placement
    at_ms: 8000
    sentence: >
      Random placement put all three replicas of 6 blocks in the same rack. That rack is down, so
      they are unavailable.
    proof: >
      scenario("settings.placement") == "random" and crashes_of(1, 5) == 5 and violated(readable)
      and short_blocks == 6 and last(rule(name = mend)).time_ms < at_ms
    violation: true
    chart: blocks

protocol: hadoop
cast: { workers: 10 }
latency: { model: constant, ms: 2 }
until_ms: 12000
settings: { blocks: 100, map_ms: 100, placement: random }
script:
  - { at_ms: 5000, do: crash, node: 1 }
  - { at_ms: 5000, do: crash, node: 2 }
  - { at_ms: 5000, do: crash, node: 3 }
  - { at_ms: 5000, do: crash, node: 4 }
  - { at_ms: 5000, do: crash, node: 5 }
