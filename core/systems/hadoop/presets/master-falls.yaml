preset:
  title: The NameNode is a single point of failure
  description: >
    The NameNode crashes during the job. All DataNodes are up and all blocks are intact, but only
    the NameNode knew their locations: it is a single point of failure.
  watch: DataNodes finish their tasks and get no new ones.
  chapter: beyond-the-bound
  position: 140
  expects: { violated: [], answered: 0, views: { max: 2 }, drops: [crashed] }
  point:
    control: restart-the-crashed-node
    at_ms: 6000
    sentence: >
      All DataNodes and blocks are intact, but only the NameNode assigns tasks. It is a single point
      of failure: the job stalls.
    proof: >
      down == 1 and crashes_of(0, 0) == 1 and holds(durable) and not sent(kind = assign, time_ms >
      first(fault).time_ms) and answered == 0

protocol: hadoop
script:
  - { at_ms: 3400, do: crash, node: 0 }
