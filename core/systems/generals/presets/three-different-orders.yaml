preset:
  title: >
    Oral messages: three orders, no majority
  description: >
    Figure 4 of Lamport, Shostak and Pease: the commander sends ATTACK, RETREAT and HOLD, one to
    each lieutenant. They relay these oral messages, find no majority, and all obey the default,
    RETREAT: agreement (IC1) holds.
  watch: Each lieutenant holds the same three different values.
  chapter: byzantine
  position: 50
  expects: { violated: [], answered: 0, views: 2 }
  point:
    control: algorithm
    at_ms: 200
    sentence: >
      Each lieutenant ends up with the same three different orders. None has a majority, so all take
      the default, RETREAT, and still agree.
    proof: >
      distinct(delivered(to = 1).kind) == 3 and distinct(delivered(to = 2).kind) == 3 and
      distinct(delivered(to = 3).kind) == 3 and retreat == 3 and holds

protocol: generals
script:
  - { do: corrupt, node: 0, behaviour: split, attack: [1], hold: [3] }
