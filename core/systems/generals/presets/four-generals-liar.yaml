preset:
  title: >
    Oral messages: four generals, a lieutenant lies
  description: >
    With four generals, the oral messages algorithm OM(1) tolerates one traitor. The commander
    orders ATTACK, and lieutenant 3 relays RETREAT. Each loyal lieutenant takes the majority:
    ATTACK, two to one.
  watch: The traitor's value is outvoted two to one.
  chapter: byzantine
  position: 30
  expects: { violated: [], answered: 0, views: 2 }
  point:
    control: "n:3..4"

protocol: generals
script:
  - { do: corrupt, node: 3, behaviour: flip }
