preset:
  title: A later polka overrides a lock
  description: >
    Validator 0 locks m1 in round 0, and validator 1 locks m2 in round 1. Then validator 3 crashes,
    so a quorum needs both. The older lock must give way to the newer polka.
  watch: In round 4, validator 1 refuses m1. In round 5, validator 0 prevotes for m2.
  chapter: partitions
  position: 90
  expects: { violated: [], answered: 2 }
  point:
    control: broken
    at_ms: 3305
    sentence: >
      Validator 0 is locked on m1 from round 0, but m2 has a newer polka, from round 1. So it
      prevotes for m2, which completes the quorum.
    proof: >
      rule(name = lock, node = 0, round = 0, sequence = 1) and rule(name = unlock, node = 0, round =
      1, time_ms <= at_ms) and count(sent(kind = prevote, round = 5, time_ms <= at_ms)) == 3 and
      rule(name = lock, round = 5)
    nodes: [0, 1, 2]
    messages: prevote

protocol: tendermint
latency: { model: constant, ms: 10 }
workload: { requests: 1 }
settings: { gossip_ms: 3000 }
until_ms: 60000
clients: 2
script:
  - { do: cut, from: 4, to: 1, until_ms: 1 }
  - { do: cut, from: 0, to: 1, until_ms: 400 }
  - { do: cut, from: 0, to: 2, kinds: [prevote], until_ms: 400 }
  - { do: cut, from: 0, to: 3, kinds: [prevote], until_ms: 400 }
  - { at_ms: 700, do: cut, from: 1, to: 0, kinds: [prevote], until_ms: 1100 }
  - { at_ms: 700, do: cut, from: 1, to: 2, kinds: [prevote], until_ms: 1100 }
  - { at_ms: 700, do: cut, from: 1, to: 3, kinds: [prevote], until_ms: 1100 }
  - { at_ms: 1100, do: crash, node: 3 }
