preset:
  title: Mining on a slow network
  description: >
    The latency is half the block interval, so miners often extend an outdated tip. Each fork leaves
    a stale block.
  watch: About a quarter of all blocks are stale, without any attacker.
  chapter: timing
  position: 30
  expects: { violated: [], answered: 0 }
  point:
    control: latency
    at_ms: 15730
    sentence: >
      Blocks travel so slowly that miners often extend an outdated tip. Even without an attacker,
      forks waste about a quarter of all blocks.
    proof: >
      byzantine == 0 and min(delivered(kind = block).latency_ms) == 500 and count(reached(name =
      reorganized, time_ms <= at_ms)) > 5 and near(stale_rate, 0.25, 0.02)

protocol: nakamoto
nodes: 5
latency: { model: constant, ms: 500 }
settings: { confirmations: 6 }
seed: 2
until_ms: 100000
