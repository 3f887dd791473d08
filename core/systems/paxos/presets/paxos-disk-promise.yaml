preset:
  title: A promise survives a restart
  description: >
    Acceptor 1 promises ballot 11 and restarts. Then the late accept request of ballot 10 arrives.
    The promise is on stable storage, so the acceptor still refuses it.
  watch: At 125 ms, acceptor 1 refuses X.
  chapter: crashes
  position: 90
  expects: { violated: [], answered: 0 }
  point:
    control: broken
    at_ms: 119
    sentence: >
      Acceptor 1 has restarted, but its promise for ballot 11 is on stable storage. So it will still
      refuse the late X of ballot 10.
    proof: >
      reached(name = promised, node = 1, round = 11, time_ms < 112) and fault(name = restart,
      time_ms = 112) and delivered(kind = accept, to = 1, round = 10, time_ms > 112) and sent(kind =
      nack, from = 1, to = 3, round = 11, time_ms > at_ms)
    nodes: [3, 1]
    messages: accept

protocol: paxos
latency: { model: constant, ms: 10 }
cast: { proposers: 3 }
settings: { starters: 0, retry_ms: 0 }
script:
  - { at_ms: 0, do: propose, node: 3, value: X, ballot: 10, prepare_to: [0, 1], accept_to: [0, 1] }
  - { at_ms: 10, do: slow, to: 3, kinds: [promise], extra_ms: 95, until_ms: 11 }
  - at_ms: 100
    do: propose
    node: 4
    value: Y
    ballot: 11
    prepare_to: [1, 2]
    accept_to: [1, 2]
  - { at_ms: 112, do: restart, node: 1 }
