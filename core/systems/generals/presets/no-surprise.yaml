preset:
  title: >
    SM(2): f + 1 rounds for f traitors
  description: >
    The same two traitors, but SM(2) runs f + 1 rounds, here three. A lieutenant who receives a
    second signed order has time to relay it, so the loyal lieutenants agree.
  watch: Lieutenant 1 relays the order that only he received.
  chapter: byzantine
  position: 110
  counterpart: last-round-surprise
  expects: { violated: [], answered: 0, views: 3 }
  point:
    control: m
    at_ms: 222
    sentence: >
      The third round lets general 1 relay the second signed order, which only he got. So general 2
      will hold the same orders, and decide the same.
    proof: >
      count(delivered(kind = retreat, round < 3)) == 1 and delivered(from = 1, to = 2, kind =
      retreat, round = 3, time_ms > at_ms) and rule(name = expose, node = 2) and retreat == 2 and
      holds
    nodes: [1, 2]
    messages: retreat

protocol: generals
settings: { algorithm: sm, m: 2 }
script:
  - { do: corrupt, node: 0, behaviour: split, attack: [1, 2, 3] }
  - { do: corrupt, node: 3, behaviour: split, attack: [2] }
