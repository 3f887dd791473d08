preset:
  title: >
    Phase king: one loyal king suffices
  description: >
    The phase king algorithm runs f + 1 phases, each with a different king. The first king, the
    commander, is a traitor and leaves the generals divided. The second is loyal, and every general
    without a strong majority adopts his value.
  watch: The loyal generals agree after the second phase.
  chapter: byzantine
  position: 120
  counterpart: a-king-too-few
  expects: { violated: [], answered: 0, views: 7 }
  point:
    control: rounds
    at_ms: 700
    sentence: >
      The first king, a traitor, left the generals divided. The second is loyal: general 2 has no
      strong majority and adopts his value, so all agree.
    proof: >
      scenario("script.0.node") == 0 and report("generals.2.state.phases.0.value") !=
      report("generals.1.state.phases.0.value") and report("generals.2.state.phases.1.king") == 1
      and rule(name = obey-king, node = 2, time_ms = at_ms) and attack == 3

protocol: generals
settings: { algorithm: king3 }
script:
  - { do: corrupt, node: 0, behaviour: split }
