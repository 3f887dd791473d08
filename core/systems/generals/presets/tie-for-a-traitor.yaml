preset:
  title: Tie-break rule with a traitorous commander
  description: >
    The same tie-break, but the commander is a traitor and sends conflicting orders. Each lieutenant
    follows the order he received, which violates agreement (IC1). With three generals, no tie-break
    is right in both runs.
  watch: One lieutenant attacks, and the other retreats.
  chapter: beyond-the-bound
  position: 80
  counterpart: tie-for-the-commander
  expects: { violated: [IC1], answered: 0, views: 2 }
  point:
    control: tie
    at_ms: 200
    sentence: >
      Each lieutenant breaks the tie by trusting the commander. But he gave them different orders,
      so one attacks and one retreats.
    proof: >
      scenario("settings.tie") == "own" and distinct(delivered(from = 0).kind) == 2 and attack == 1
      and retreat == 1 and not holds and violated
    violation: true

protocol: generals
nodes: 3
settings: { tie: own }
script:
  - { do: corrupt, node: 0, behaviour: split }
