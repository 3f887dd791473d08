preset:
  title: >
    Signed messages: three generals suffice
  description: >
    With signed messages, three generals tolerate one traitor. The commander signs conflicting
    orders, and the lieutenants relay them. Both then hold two orders with his signature, which
    proves him a traitor, and both retreat.
  watch: The commander's signature on both ATTACK and RETREAT.
  chapter: byzantine
  position: 60
  counterpart: three-generals-liar
  expects: { violated: [], answered: 0, views: 2 }
  point:
    control: algorithm
    at_ms: 200
    sentence: >
      Both lieutenants hold two conflicting orders with the commander's signature. That proves him
      the traitor, and both retreat.
    proof: >
      servers == 3 and rule(name = expose, node = 1) and rule(name = expose, node = 2) and retreat
      == 2 and holds

protocol: generals
nodes: 3
settings: { algorithm: sm, m: 1 }
script:
  - { do: corrupt, node: 0, behaviour: split }
