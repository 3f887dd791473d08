preset:
  title: Two chains in a partition
  description: >
    Both sides of a network partition keep mining and confirming blocks. After it ends, the longer
    chain wins.
  watch: Miners 0 and 1 drop three blocks, one of which was confirmed.
  chapter: partitions
  position: 40
  counterpart: nakamoto-short-branch
  expects: { violated: [finality], answered: 0 }
  point:
    control: confirmations
    at_ms: 890
    sentence: >
      Both sides of the partition kept mining. After it, the longer chain wins, and miners 0 and 1
      drop even a confirmed block.
    proof: >
      first(healed).time_ms < at_ms and reached(name = found, node = 0, time_ms < 750) and
      reached(name = found, node = 2, time_ms < 750) and reached(name = reorganized, node = 0,
      time_ms <= at_ms) and reached(name = reorganized, node = 1, time_ms <= at_ms) and
      violated(finality)
    violation: true

protocol: nakamoto
nodes: 4
latency: { model: constant, ms: 10 }
settings: { block_ms: 0 }
script:
  - { do: partition, groups: [[0, 1], [2, 3]], until_ms: 750 }
  - { at_ms: 100, do: mine, node: 0 }
  - { at_ms: 200, do: mine, node: 2 }
  - { at_ms: 300, do: mine, node: 1 }
  - { at_ms: 400, do: mine, node: 3 }
  - { at_ms: 500, do: mine, node: 0 }
  - { at_ms: 600, do: mine, node: 3 }
  - { at_ms: 700, do: mine, node: 2 }
  - { at_ms: 800, do: mine, node: 3 }
