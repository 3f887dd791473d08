preset:
  title: A rumour, call by call
  description: >
    Rumour mongering with scripted calls: a node with the update is infective, until a peer replies
    that it knew the update already.
  watch: >
    Two nodes are still susceptible at the end: they are the residue.
  chapter: normal
  position: 40
  expects: { violated: [], answered: 0 }
  point:
    control: k
    at_ms: 480
    sentence: >
      A node stops spreading a rumour once it calls a peer that knew it. Only node 1 goes on: if it
      stops too, nodes 5 and 6 are the residue.
    proof: >
      count(rule(name = lose-interest, time_ms <= at_ms)) == count(rule(name = already-known)) and
      rule(name = lose-interest) and servers == 7 and count(delivered(to = 5)) == 0 and
      count(delivered(to = 6)) == 0 and distinct(rule(name = lose-interest).node) == 4 and
      delivered(kind = rumour, to = 1) and not rule(name = lose-interest, node = 1)

protocol: gossip
nodes: 7
latency: { model: constant, ms: 40 }
settings: { spread: rumour, k: 1, period_ms: 0 }
script:
  - { at_ms: 100, do: gossip, node: 0, to: 1 }
  - { at_ms: 200, do: gossip, node: 0, to: 2 }
  - { at_ms: 200, do: gossip, node: 1, to: 3 }
  - { at_ms: 300, do: gossip, node: 0, to: 1 }
  - { at_ms: 300, do: gossip, node: 1, to: 4 }
  - { at_ms: 300, do: gossip, node: 2, to: 3 }
  - { at_ms: 300, do: gossip, node: 3, to: 0 }
  - { at_ms: 400, do: gossip, node: 4, to: 2 }
