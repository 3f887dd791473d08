preset:
  title: The bully algorithm
  description: >
    Node 7 has crashed, and node 4 starts the bully algorithm. Nodes 5 and 6 reply ok and take over.
    No higher node replies to node 6, so it wins.
  watch: The election takes 6 election, 3 ok and 6 coordinator messages.
  chapter: crashes
  position: 30
  counterpart: election-returns
  expects: { violated: [], answered: 0 }
  point:
    control: algorithm
    at_ms: 165
    sentence: >
      Node 7 is down, so no higher node answers the challenge of node 6. It wins, and announces that
      to all lower nodes.
    proof: >
      fault(name = crash, node = 7) and down == 1 and count(delivered(kind = ok, to = 6)) == 0 and
      rule(name = ok-timeout, node = 6, time_ms <= at_ms) and sent(kind = coordinator, from = 6,
      copies = 6, time_ms <= at_ms)

protocol: election
nodes: 8
latency: { model: constant, ms: 10 }
settings: { starters: 0, probe_ms: 0 }
script:
  - { at_ms: 0, do: crash, node: 7 }
  - { at_ms: 0, do: elect, node: 4 }
