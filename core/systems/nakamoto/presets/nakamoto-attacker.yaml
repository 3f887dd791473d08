preset:
  title: A weak attacker
  description: >
    Miner 0 has 10 % of the power, and attempts a double spend whenever it finds a block. The
    merchant waits for four confirmations.
  watch: The dashed secret branch falls behind the honest chain.
  chapter: byzantine
  position: 60
  counterpart: nakamoto-double-spend
  expects: { violated: [], answered: 0 }
  point:
    control: attacker_percent

protocol: nakamoto
nodes: 5
latency: { model: constant, ms: 200 }
settings: { attacker_percent: 10, confirmations: 4 }
until_ms: 60000
seed: 171
script:
  - { do: corrupt, node: 0, behaviour: double-spend, give_up: 5 }
