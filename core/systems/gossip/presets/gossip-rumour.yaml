preset:
  title: A rumour dies out
  description: >
    In rumour mongering with k = 1, a node stops calling as soon as it reaches a peer that has the
    update. This gossip is cheap, but ends too early for some.
  watch: About a fifth of the nodes never hear.
  chapter: beyond-the-bound
  position: 110
  counterpart: gossip-push
  expects: { violated: [eventual-delivery], answered: 0 }
  point:
    control: k
    at_ms: 3162
    sentence: >
      Each node stops once it calls a peer that already knows. So the rumour dies out early, and 20
      % of the nodes never hear it.
    proof: >
      count(rule(name = lose-interest)) == 80 and count(rule(name = already-known, time_ms <=
      at_ms)) == 80 and residue == 0.2
    violation: true

protocol: gossip
seed: 6
nodes: 100
latency: { model: uniform, min_ms: 60, max_ms: 90 }
settings: { spread: rumour, k: 1 }
