preset:
  title: Mining
  description: >
    Four miners have 40, 30, 20 and 10 % of the power. Proof of work decides at random which of them
    finds the next block.
  watch: In the long run, each miner's share of the blocks follows its power.
  chapter: normal
  position: 10
  expects: { violated: [], answered: 0 }
  point:
    control: attacker_percent
    at_ms: 100000
    sentence: >
      Proof of work is a lottery weighted by power: miner 0, with 40 % of it, has found 42 of 105
      blocks, and miner 3, with 10 %, only 7.
    proof: >
      blocks == 105 and count(reached(name = found, node = 0, time_ms <= at_ms)) == 42 and
      count(reached(name = found, node = 3)) == 7 and scenario("settings.power.0") /
      sum(scenario("settings.power.*")) == 0.4 and scenario("settings.power.3") /
      sum(scenario("settings.power.*")) == 0.1

protocol: nakamoto
nodes: 4
latency: { model: constant, ms: 10 }
settings: { power: [4, 3, 2, 1] }
until_ms: 100000
