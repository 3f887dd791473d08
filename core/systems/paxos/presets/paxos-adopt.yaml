preset:
  title: A later ballot adopts the chosen value
  description: >
    X is chosen in ballot 1. Proposer 4 wants Y, but any majority of promises includes an acceptor
    that accepted X. Paxos makes it propose X instead.
  watch: At 30 ms, X is chosen and no node knows it. At 120 ms, proposer 4 gives up its own value.
  chapter: normal
  position: 30
  expects: { violated: [], answered: 0 }
  point:
    control: prepare_quorum
    at_ms: 125
    sentence: >
      Proposer 4 wanted Y. But any majority includes an acceptor that holds the chosen X, so it must
      propose X.
    proof: >
      rule(name = adopt, node = 4, round = 1, time_ms <= at_ms) and count(reached(name = accepted,
      round = 1)) == 2 and first_chosen_ms < 100 and sent(kind = accept, from = 4, time_ms <= at_ms)
      and holds(agreement)
    nodes: [4, 0, 1, 2]
    messages: accept

protocol: paxos
latency: { model: constant, ms: 10 }
cast: { proposers: 3 }
settings: { starters: 0, retry_ms: 0 }
script:
  - { at_ms: 0, do: propose, node: 3, value: X, ballot: 1, accept_to: [0, 2] }
  - { at_ms: 100, do: propose, node: 4, value: Y, ballot: 2, prepare_to: [1, 2], accept_to: [1, 2] }
