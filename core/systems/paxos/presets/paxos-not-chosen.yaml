preset:
  title: A majority holds X, yet nothing is chosen
  description: >
    Each of three ballots gets its value accepted by one acceptor only. In the end two acceptors
    hold X, but from different ballots. Paxos needs a majority in one ballot, and a later one could
    still choose Y.
  watch: The acceptors hold X, Y and X, and nothing is chosen.
  chapter: omissions
  position: 40
  expects: { violated: [], answered: 0 }
  point:
    control: none
    at_ms: 240
    sentence: >
      Two acceptors hold X, but from different ballots. Only a majority in one ballot chooses a
      value, so Y could still win.
    proof: >
      count(reached(name = accepted, time_ms <= at_ms)) == 3 and distinct(reached(name =
      accepted).round) == 3 and rule(name = adopt, node = 5, round = 10) and reached(name =
      accepted, node = 1, round = 11) and chosen == 0
    nodes: [0, 1, 2]

protocol: paxos
latency: { model: constant, ms: 10 }
cast: { proposers: 3 }
settings: { starters: 0, retry_ms: 0 }
script:
  - { at_ms: 0, do: propose, node: 3, value: X, ballot: 10, accept_to: [0] }
  - { at_ms: 100, do: propose, node: 4, value: Y, ballot: 11, prepare_to: [1, 2], accept_to: [1] }
  - { at_ms: 200, do: propose, node: 5, value: Z, ballot: 12, prepare_to: [0, 2], accept_to: [2] }
