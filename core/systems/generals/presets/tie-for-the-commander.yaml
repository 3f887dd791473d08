preset:
  title: Tie-break rule with a loyal commander
  description: >
    Three generals use another tie-break: each lieutenant follows the order that the commander sent
    him. The commander is loyal, so the traitorous lieutenant fools nobody.
  watch: The tie is broken in favour of the loyal commander.
  chapter: byzantine
  position: 70
  counterpart: tie-for-a-traitor
  expects: { violated: [], answered: 0, views: 2 }
  point:
    control: make-the-commander-lie
    at_ms: 200
    sentence: >
      General 1 breaks the tie by trusting the commander. That is right here, but only because
      the commander happens to be loyal.
    proof: >
      scenario("settings.tie") == "own" and distinct(delivered(to = 1).kind) == 2 and
      scenario("script.0.node") == 2 and attack == 1 and holds

protocol: generals
nodes: 3
settings: { tie: own }
script:
  - { do: corrupt, node: 2, behaviour: flip }
