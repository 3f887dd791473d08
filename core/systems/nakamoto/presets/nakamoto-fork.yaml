preset:
  title: A fork
  description: >
    Miners 0 and 1 each find a block before they hear of the other's. The next block decides, by the
    longest-chain rule.
  watch: All miners end with 1.1 and 1.2, and 0.1 becomes stale.
  chapter: normal
  position: 20
  expects: { violated: [], answered: 0 }
  point:
    control: latency
    at_ms: 110
    sentence: >
      Two miners found a block at the same height. The next block made one branch longer, so all
      switch to it, and the other is stale.
    proof: >
      count(reached(name = found, sequence = 1)) == 2 and count(reached(name = reorganized, time_ms
      <= at_ms)) == 3 and height == 2 and blocks == 3

protocol: nakamoto
nodes: 4
latency: { model: constant, ms: 10 }
settings: { block_ms: 0 }
script:
  - { at_ms: 0, do: mine, node: 0 }
  - { at_ms: 5, do: mine, node: 1 }
  - { at_ms: 100, do: mine, node: 1 }
