preset:
  title: Chang-Roberts on a ring
  description: >
    N17 starts a ring election. Each node passes on the higher of two identifiers: the one it
    receives, and its own. Only 28 travels all the way around.
  watch: N24 drops 17, and N28 drops 24. The election takes 19 messages.
  chapter: normal
  position: 40
  expects: { violated: [], answered: 0 }
  point:
    control: starters
    at_ms: 105
    sentence: >
      Each node passes on the higher of its own identifier and the one it receives. So only 28 gets
      all the way round, and N28 wins.
    proof: >
      count(rule(name = drop-lower)) == 2 and count(rule(name = forward-higher, time_ms <= at_ms))
      == 8 and count(rule(name = own-identifier)) == 1 and report("nodes.0.state.leader") == 28

protocol: election
nodes: 8
latency: { model: constant, ms: 10 }
settings: { algorithm: chang-roberts, ids: [17, 24, 1, 28, 15, 9, 4, 3], starters: 0, probe_ms: 0 }
script:
  - { at_ms: 0, do: elect, node: 0 }
