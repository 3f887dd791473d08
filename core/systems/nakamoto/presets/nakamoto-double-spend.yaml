preset:
  title: A double spend
  description: >
    Miner 3 pays a merchant, and spends the same coin in a secret branch. It publishes that branch
    once the payment is confirmed and the branch is longer.
  watch: Blocks 3.1 to 3.4 undo the payment in block 0.1.
  chapter: beyond-the-bound
  position: 70
  counterpart: nakamoto-attacker
  expects: { violated: [finality], answered: 0 }
  point:
    control: confirmations
    at_ms: 710
    sentence: >
      Miner 3 has published a longer secret branch. All miners switch to it, which undoes the
      confirmed payment to the merchant.
    proof: >
      rule(name = double-spend, node = 3, time_ms <= at_ms) and count(reached(name = reorganized,
      time_ms <= at_ms)) == 3 and double_spends == 1 and violated(finality)
    violation: true

protocol: nakamoto
nodes: 4
latency: { model: constant, ms: 10 }
settings: { block_ms: 0, attacker: 3 }
script:
  - { do: corrupt, node: 3, behaviour: double-spend }
  - { at_ms: 100, do: mine, node: 3 }
  - { at_ms: 200, do: mine, node: 0 }
  - { at_ms: 300, do: mine, node: 1 }
  - { at_ms: 400, do: mine, node: 2 }
  - { at_ms: 500, do: mine, node: 3 }
  - { at_ms: 600, do: mine, node: 3 }
  - { at_ms: 700, do: mine, node: 3 }
