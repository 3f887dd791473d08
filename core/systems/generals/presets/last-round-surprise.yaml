preset:
  title: >
    SM(1): too few rounds for two traitors
  description: >
    Even with signed messages, f traitors need f + 1 rounds, and SM(1) has only two. The commander
    and lieutenant 3 collude: in the last round, lieutenant 3 sends one loyal lieutenant a second
    signed order, too late to be relayed.
  watch: Lieutenant 1 holds two signed orders, and lieutenant 2 only one.
  chapter: beyond-the-bound
  position: 100
  counterpart: no-surprise
  expects: { violated: [IC1], answered: 0, views: 2 }
  point:
    control: m
    at_ms: 200
    sentence: >
      A traitor shows general 1 a second signed order in the last round, too late to relay it to
      general 2. Two traitors need three rounds.
    proof: >
      byzantine == 2 and max(delivered.round) == 2 and delivered(from = 3, to = 1, kind = retreat,
      round = 2) and rule(name = expose, node = 1) and not rule(name = expose, node = 2) and not
      holds and violated
    violation: true

protocol: generals
settings: { algorithm: sm, m: 1 }
script:
  - { do: corrupt, node: 0, behaviour: split, attack: [1, 2, 3] }
  - { do: corrupt, node: 3, behaviour: split, attack: [2] }
