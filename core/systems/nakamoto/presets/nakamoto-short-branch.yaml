preset:
  title: A short branch
  description: >
    Miner 3 misses four blocks, and then publishes one at height 1. By the longest-chain rule, the
    others ignore it.
  watch: Block 3.1 is the newest, but no other miner moves to it.
  chapter: partitions
  position: 50
  counterpart: nakamoto-partition
  expects: { violated: [], answered: 0 }
  point:
    control: broken
    at_ms: 510
    sentence: >
      The block of miner 3 is the newest, but its branch is shorter. Miners follow the longest
      chain, so nobody switches to it.
    proof: >
      last(reached(name = found)).node == 3 and last(reached(name = found)).sequence < height and
      count(rule(name = keep-tip, time_ms <= at_ms)) == 3 and count(reached(name = reorganized)) ==
      0

protocol: nakamoto
nodes: 4
latency: { model: constant, ms: 10 }
settings: { block_ms: 0 }
script:
  - { do: cut, to: 3, until_ms: 450 }
  - { at_ms: 100, do: mine, node: 0 }
  - { at_ms: 200, do: mine, node: 1 }
  - { at_ms: 300, do: mine, node: 2 }
  - { at_ms: 400, do: mine, node: 0 }
  - { at_ms: 500, do: mine, node: 3 }
