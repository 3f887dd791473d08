preset:
  title: >
    Side by side: Nakamoto and pBFT
  description: >
    A partition splits four nodes into two pairs from 80 to 480 ms. Where a miner finds a block, a
    pBFT client sends a request. pBFT stops, because neither pair is a quorum. The miners go on and
    fork; afterwards, the longer branch undoes the other.
  watch: pBFT answers nothing during the partition. The miners undo three blocks after it.
  chapter: partitions
  position: 90
  expects: { violated: [finality], answered: 0 }
  point:
    control: partition.duration_ms
    at_ms: 450
    sentence: >
      Miners need no quorum, so both halves of a partition keep confirming blocks. The price is a
      fork, of which one branch will be undone.
    proof: >
      first(healed).time_ms > at_ms and count(reached(name = found, sequence = 4, time_ms <= at_ms))
      == 2 and reached(name = reorganized, time_ms > at_ms) and deepest_reorg == 3 and
      violated(finality)
    violation: true

protocol: nakamoto
nodes: 4
latency: { model: constant, ms: 10 }
until_ms: 5000
settings: { block_ms: 0 }
script:
  - { at_ms: 10, do: mine, node: 0 }
  - { at_ms: 80, do: partition, groups: [[0, 1], [2, 3]], until_ms: 480 }
  - { at_ms: 100, do: mine, node: 0 }
  - { at_ms: 150, do: mine, node: 2 }
  - { at_ms: 200, do: mine, node: 1 }
  - { at_ms: 250, do: mine, node: 3 }
  - { at_ms: 300, do: mine, node: 0 }
  - { at_ms: 350, do: mine, node: 2 }
  - { at_ms: 500, do: mine, node: 3 }
  - { at_ms: 1800, do: mine, node: 1 }
