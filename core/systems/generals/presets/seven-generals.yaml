preset:
  title: >
    OM(2): seven generals, two traitors
  description: >
    The commander and one lieutenant are traitors. With seven generals, the oral messages algorithm
    OM(2) tolerates both in three rounds: lieutenants relay the order, then relay what was relayed.
  watch: >
    Each lieutenant's message tree has twenty leaves, and all loyal lieutenants obey the same order.
  chapter: byzantine
  position: 90
  expects: { violated: [], answered: 0, views: 3 }
  point:
    control: m
    at_ms: 300
    sentence: >
      Against two traitors, lieutenants also relay what was relayed. Each takes majorities of
      majorities, and all loyal ones reach the same order.
    proof: >
      byzantine == 2 and delivered(round = 3) and count(delivered(to = 1)) == 26 and retreat ==
      servers - byzantine and holds
    chart: tree

protocol: generals
nodes: 7
script:
  - { do: corrupt, node: 0, behaviour: split }
  - { do: corrupt, node: 6, behaviour: split, attack: [1, 2] }
