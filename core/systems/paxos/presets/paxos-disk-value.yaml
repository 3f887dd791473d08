preset:
  title: An accepted value survives a restart
  description: >
    Acceptors 0 and 1 choose X, and acceptor 1 restarts. It is the only link to the majority of the
    next ballot, so X must be on its stable storage.
  watch: At 110 ms, acceptor 1 still reports X.
  chapter: crashes
  position: 80
  expects: { violated: [], answered: 0 }
  point:
    control: broken
    at_ms: 115
    sentence: >
      Acceptor 1 has restarted, and still reports X from stable storage. It is the only link between
      the old majority and the new one.
    proof: >
      fault(name = restart, time_ms < at_ms) and sent(kind = promise, from = 1, to = 4, time_ms <=
      at_ms) and reached(name = accepted, node = 1, round = 1) and not reached(name = accepted, node
      = 2, round = 1) and not sent(kind = promise, from = 0, to = 4) and rule(name = adopt, node =
      4, round = 1)
    nodes: [4, 1, 2]
    messages: promise

protocol: paxos
latency: { model: constant, ms: 10 }
cast: { proposers: 3 }
settings: { starters: 0, retry_ms: 0 }
script:
  - { at_ms: 0, do: propose, node: 3, value: X, ballot: 1, accept_to: [0, 1] }
  - { at_ms: 50, do: restart, node: 1 }
  - { at_ms: 100, do: propose, node: 4, value: Y, ballot: 2, prepare_to: [1, 2], accept_to: [1, 2] }
