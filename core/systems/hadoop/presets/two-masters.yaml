preset:
  title: >
    Split brain: two active NameNodes
  description: >
    A network partition separates the two NameNodes, and the standby takes over on a timeout alone.
    The result is split brain: both are active and allocate the same block IDs.
  watch: Two NameNodes are active at the same time.
  chapter: beyond-the-bound
  position: 180
  counterpart: two-masters-and-journals
  expects: { violated: [one-master], answered: 2, views: { max: 2 }, drops: [partition] }
  point:
    control: standby
    at_ms: 10400
    sentence: >
      The standby took over on a timeout alone, but the NameNode was only cut off. Split brain: both
      are active, and allocate the same block IDs.
    proof: >
      rule(name = take-over, node = 1, time_ms < at_ms) and down == 0 and violated(one-master) and
      reached(name = placed, node = 0, sequence = 7, time_ms <= at_ms) and reached(name = placed,
      node = 1, sequence = 7, time_ms <= at_ms)
    violation: true

protocol: hadoop
cast: { standbys: 1, clients: 2, workers: 6 }
settings: { standby: pair }
script:
  - { at_ms: 800, do: partition, groups: [[0, 2, 3, 4, 8], [1, 5, 6, 7, 9]] }
