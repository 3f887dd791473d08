preset:
  title: >
    You are the traitor: beyond the 3f + 1 bound
  description: >
    You control two of the four generals, one traitor more than the 3f + 1 bound allows. Choose each
    message that they send. Make the loyal lieutenant disobey the loyal commander, which violates
    validity (IC2).
  watch: How many of your remaining strategies violate a property.
  chapter: beyond-the-bound
  position: 150
  expects: { violated: [IC2], answered: 0, views: 2 }
  point:
    control: none
    at_ms: 200
    sentence: >
      Two traitors among four exceed the 3f + 1 bound. Even their silence counts as RETREAT, and
      outvotes the loyal commander's ATTACK.
    proof: >
      servers == 4 and byzantine == 2 and servers < 3 * byzantine + 1 and count(delivered(to = 1))
      == 1 and delivered(from = 0, to = 1, kind = attack) and retreat == 1 and violated
    violation: true

protocol: generals
script:
  - { do: corrupt, node: 2, behaviour: puppet }
  - { do: corrupt, node: 3, behaviour: puppet }
