preset:
  title: Selfish mining
  description: >
    Miner 3 has 40 % of the power. It withholds its blocks, and publishes them just in time to make
    honest blocks stale.
  watch: In a long run, miner 3 gets about 48 % of the main chain.
  chapter: beyond-the-bound
  position: 80
  counterpart: nakamoto-mining
  expects: { violated: [finality], answered: 0 }
  point:
    control: attacker_percent
    at_ms: 14125
    sentence: >
      Miner 3 withholds its blocks, then publishes them to make honest ones stale. So its share of
      the chain exceeds its 40 % of the power.
    proof: >
      rule(name = withhold-block, node = 3, time_ms < at_ms) and rule(name = publish-branch, node =
      3, time_ms <= at_ms) and reached(name = reorganized, time_ms <= at_ms) and
      scenario("settings.power.3") / sum(scenario("settings.power.*")) == 0.4 and attacker_share >
      0.45 and violated
    violation: true

protocol: nakamoto
nodes: 4
latency: { model: constant, ms: 10 }
settings: { power: [2, 2, 2, 4], attacker: 3 }
until_ms: 400000
seed: 27
script:
  - { do: corrupt, node: 3, behaviour: selfish }
