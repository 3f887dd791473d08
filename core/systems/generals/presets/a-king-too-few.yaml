preset:
  title: >
    Phase king: one phase too few
  description: >
    The same traitor, but the phase king algorithm stops after one phase. No loyal king follows him,
    so the generals stay divided: agreement (IC1) is violated.
  watch: The king sends conflicting values, and the loyal generals end with different orders.
  chapter: beyond-the-bound
  position: 130
  counterpart: a-loyal-king
  expects: { violated: [IC1], answered: 0, views: 4 }
  point:
    control: rounds
    at_ms: 400
    sentence: >
      The only king is a traitor, and general 2 adopts his RETREAT while the others attack. It takes
      f + 1 phases to be sure of one loyal king.
    proof: >
      scenario("settings.rounds") == 1 and scenario("script.0.node") == 0 and rule(name = obey-king,
      node = 2) and report("generals.2.state.decision") == "RETREAT" and attack == 2 and violated
    violation: true

protocol: generals
settings: { algorithm: king3, rounds: 1 }
script:
  - { do: corrupt, node: 0, behaviour: split }
