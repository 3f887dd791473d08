preset:
  title: >
    Indistinguishable runs: the commander lies
  description: >
    Of three generals, the commander is the traitor: he sends ATTACK to lieutenant 1 and RETREAT to
    lieutenant 2. Both relay their order, see a tie and retreat. To lieutenant 1, this run is
    indistinguishable from the one where lieutenant 2 lies.
  watch: Lieutenant 1 receives ATTACK and RETREAT, and cannot tell who the traitor is.
  chapter: byzantine
  position: 20
  counterpart: three-generals-liar
  expects: { violated: [], answered: 0, views: 2 }
  point:
    control: "n:3..4"
    at_ms: 200
    sentence: >
      General 1 hears ATTACK from the commander and RETREAT from general 2. He cannot tell who lies:
      a lying general 2 would look the same.
    proof: >
      servers == 3 and delivered(from = 0, to = 1, kind = attack) and delivered(from = 2, to = 1,
      kind = retreat, lie = false) and count(delivered(to = 1)) == 2 and not rule(name = expose)

protocol: generals
nodes: 3
script:
  - { do: corrupt, node: 0, behaviour: split }
