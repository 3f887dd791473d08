preset:
  title: Two lists on a ring
  description: >
    Node 7 has crashed, and nodes 2 and 5 both start a ring election. Each message collects the live
    identifiers in a list, so both find the same winner.
  watch: Node 6 gets no acknowledgement from node 7, and skips it.
  chapter: crashes
  position: 60
  expects: { violated: [], answered: 0 }
  point:
    control: algorithm
    at_ms: 215
    sentence: >
      Both lists skip the crashed node 7 and collect the same live identifiers. So two concurrent
      elections pick the same winner, node 6.
    proof: >
      fault(name = crash, node = 7) and count(rule(name = skip-successor, node = 6, time_ms <=
      at_ms)) == 2 and count(rule(name = append-identifier, time_ms <= at_ms)) == 12 and
      count(rule(name = list-complete)) == 2 and distinct(reached(name = elected).node) == 1 and
      reached(name = elected, node = 6)
    messages: election

protocol: election
nodes: 8
latency: { model: constant, ms: 10 }
settings: { algorithm: ring-list, starters: 0, probe_ms: 0 }
script:
  - { at_ms: 0, do: crash, node: 7 }
  - { at_ms: 0, do: elect, node: 2 }
  - { at_ms: 0, do: elect, node: 5 }
