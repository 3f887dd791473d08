preset:
  title: Two proposals, one chosen value
  description: >
    X is chosen in ballot 1. Proposer 4 wants Y, but any majority of promises includes an acceptor
    that accepted X. Paxos makes it propose X instead.
  watch: At 30 ms, X is chosen and no node knows it. At 120 ms, proposer 4 gives up its own value.
  chapter: normal
  position: 20
  expects: { violated: [], answered: 0 }
  point:
    control: crash-an-acceptor

protocol: paxos
latency: { model: constant, ms: 10 }
cast: { proposers: 3 }
settings: { starters: 0 }
script:
  - { at_ms: 0, do: propose, node: 3, value: X, ballot: 1 }
  - { at_ms: 100, do: propose, node: 4, value: Y, ballot: 2 }
