preset:
  title: A QC that only the leader knows
  description: >
    Replica 0 forms a quorum certificate for the first request, and is cut off before anybody hears
    of it. The next leader proposes the other request at the same height.
  watch: The block of view 1 is certified at 30 ms, and orphaned all the same.
  chapter: partitions
  position: 90
  expects: { violated: [], answered: 2, views: 4 }
  point:
    control: none
    at_ms: 1105
    sentence: >
      Replica 0 certified m1 and was cut off before it could tell anyone. Now m2 commits at the same
      height: one certificate decides nothing.
    proof: >
      reached(name = certified, node = 0, round = 1, sequence = 1) and not delivered(from = 0,
      time_ms > 25) and executed(round = 2, sequence = 1, time_ms <= at_ms) and first(response).node
      == 5 and not executed(round = 1)
    nodes: [0, 1, 2, 3]
    messages: new-view

protocol: hotstuff
latency: { model: constant, ms: 10 }
workload: { requests: 1 }
clients: 2
until_ms: 2000
settings: { variant: basic }
script:
  - { do: cut, from: 4, to: 1, until_ms: 5 }
  - { do: cut, from: 0, to: 1 }
  - { at_ms: 25, do: isolate, node: 0 }
