preset:
  title: >
    Oral messages: four generals, the commander lies
  description: >
    The commander sends ATTACK to two lieutenants and RETREAT to the third. They relay his orders as
    oral messages, so all three take the majority of the same three values: agreement (IC1) holds.
  watch: All three lieutenants hold the same three values.
  chapter: byzantine
  position: 40
  expects: { violated: [], answered: 0, views: 2 }
  point:
    control: "n:3..4"
    at_ms: 200
    sentence: >
      The commander sends conflicting orders. The lieutenants relay them, so all hold the same three
      values, and take the same majority.
    proof: >
      servers == 4 and distinct(delivered(from = 0).kind) == 2 and count(delivered(from > 0, lie =
      false)) == 6 and messages == 9 and attack == 3

protocol: generals
script:
  - { do: corrupt, node: 0, behaviour: split }
