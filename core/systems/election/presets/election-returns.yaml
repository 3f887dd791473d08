preset:
  title: The highest node returns
  description: >
    Node 6 has won the bully algorithm when node 7 restarts and takes over. Node 6 still considers
    itself the leader until the announcement arrives.
  watch: There are two leaders from 650 ms to 660 ms.
  chapter: beyond-the-bound
  position: 80
  counterpart: election-bully
  expects: { violated: [one-leader], answered: 0 }
  point:
    control: latency
    at_ms: 655
    sentence: >
      Node 7 has restarted and takes over, as the highest node. Until its announcement reaches node
      6, there are two leaders.
    proof: >
      fault(name = restart, node = 7) and reached(name = elected, node = 6, time_ms < at_ms) and
      reached(name = elected, node = 7, time_ms <= at_ms) and first(delivered(kind = coordinator,
      from = 7, to = 6)).time_ms > at_ms and violated(one-leader)
    violation: true
    nodes: [6, 7]

protocol: election
nodes: 8
latency: { model: constant, ms: 10 }
settings: { starters: 0, probe_ms: 0 }
script:
  - { at_ms: 0, do: crash, node: 7 }
  - { at_ms: 0, do: elect, node: 4 }
  - { at_ms: 500, do: restart, node: 7 }
