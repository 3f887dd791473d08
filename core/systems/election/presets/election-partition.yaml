preset:
  title: A leader on each side
  description: >
    A network partition looks like a crash of all nodes on the other side. The bully algorithm needs
    no majority, so each side elects its own leader.
  watch: Nodes 2 and 5 both win.
  chapter: partitions
  position: 90
  counterpart: election-bully
  expects: { violated: [one-leader, agreement], answered: 0 }
  point:
    control: algorithm
    at_ms: 170
    sentence: >
      A partition looks like a crash of the other side. The bully algorithm needs no majority, so
      nodes 2 and 5 both become leaders.
    proof: >
      fault(name = partition) and down == 0 and reached(name = elected, node = 2, time_ms <= at_ms)
      and reached(name = elected, node = 5, time_ms <= at_ms) and leaders == 2 and violated
    violation: true

protocol: election
nodes: 6
latency: { model: constant, ms: 10 }
settings: { starters: 0, probe_ms: 0 }
script:
  - { at_ms: 0, do: partition, groups: [[0, 1, 2], [3, 4, 5]] }
  - { at_ms: 0, do: elect, node: 0 }
  - { at_ms: 0, do: elect, node: 3 }
