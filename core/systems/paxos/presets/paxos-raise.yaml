preset:
  title: Accepting raises the promise
  description: >
    Acceptor 0 accepts B in ballot 2, whose prepare it never got. That raises its promise, so it
    refuses the late A of ballot 1. Otherwise it would overwrite a chosen value, and ballot 3 would
    not hear of it.
  watch: At 145 ms, acceptor 0 refuses A.
  chapter: timing
  position: 70
  expects: { violated: [], answered: 0 }
  point:
    control: broken
    at_ms: 139
    sentence: >
      Acceptor 0 never got the prepare of ballot 2, but accepting B raised its promise. So the late
      A cannot overwrite the chosen B.
    proof: >
      not delivered(kind = prepare, to = 0, round = 2) and reached(name = accepted, node = 0, round
      = 2, time_ms < at_ms) and sent(kind = nack, from = 0, to = 3, round = 2, time_ms > at_ms) and
      first_chosen_ms < at_ms and not reached(name = accepted, round = 1)
    nodes: [3, 0]
    messages: accept

protocol: paxos
latency: { model: constant, ms: 10 }
cast: { proposers: 3 }
settings: { starters: 0, retry_ms: 0 }
script:
  - { at_ms: 0, do: propose, node: 3, value: A, ballot: 1, prepare_to: [0, 1], accept_to: [0] }
  - { at_ms: 10, do: slow, to: 3, kinds: [promise], extra_ms: 115, until_ms: 11 }
  - { at_ms: 100, do: propose, node: 4, value: B, ballot: 2, prepare_to: [1, 2], accept_to: [0, 2] }
  - { at_ms: 200, do: propose, node: 5, value: C, ballot: 3, prepare_to: [0, 1], accept_to: [0, 1] }
