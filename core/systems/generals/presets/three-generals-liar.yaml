preset:
  title: >
    3f + 1 bound: three generals, a lieutenant lies
  description: >
    Three generals are one short of the 3f + 1 bound for one traitor. The commander orders ATTACK,
    but lieutenant 2 relays RETREAT. Lieutenant 1 sees a tie and retreats: he disobeys a loyal
    commander, which violates validity (IC2).
  watch: Lieutenant 1 receives the same messages as in the run where the commander is the traitor.
  chapter: beyond-the-bound
  position: 10
  counterpart: three-generals-traitor
  expects: { violated: [IC2], answered: 0, views: 2 }
  point:
    control: "n:3..4"

protocol: generals
nodes: 3
script:
  - { do: corrupt, node: 2, behaviour: flip }
