preset:
  title: Interactive consistency
  description: >
    For interactive consistency, each general in turn is the commander and sends his own initial
    value. All loyal generals end with the same vector of values, although general 3 is a traitor.
  watch: The commander's role passes from general to general.
  chapter: byzantine
  position: 140
  expects: { violated: [], answered: 0, views: 2 }
  point:
    control: n
    at_ms: 800
    sentence: >
      Each general in turn sends his own value as commander. All loyal generals end with the same
      vector, even in the traitor's entry.
    proof: >
      scenario("settings.commanders") == "each" and byzantine == 1 and holds and
      report("generals.0.state.vector.3") == report("generals.1.state.vector.3") and
      report("generals.0.state.vector.3") == report("generals.2.state.vector.3")

protocol: generals
settings: { commanders: each, starts: [0, 2] }
script:
  - { do: corrupt, node: 3, behaviour: split }
