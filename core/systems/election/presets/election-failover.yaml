preset:
  title: Replacing a crashed leader
  description: >
    Node 4 is elected, and then crashes. The probes of the others time out, and the bully algorithm
    elects the highest node that is left.
  watch: Only node 3 receives no ok in the second election.
  chapter: crashes
  position: 20
  expects: { violated: [], answered: 0 }
  point:
    control: algorithm

protocol: election
nodes: 5
latency: { model: constant, ms: 50 }
settings: { probe_ms: 300 }
script:
  - { at_ms: 550, do: crash, node: leader }
