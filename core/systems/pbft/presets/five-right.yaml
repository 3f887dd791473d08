preset:
  title: >
    Five replicas, quorum of four: safe
  description: >
    The primary of five replicas equivocates. With a quorum of four, any two quorums share an honest
    replica. Neither conflicting proposal gets four votes, and a view change follows.
  watch: Neither proposal gets four votes. With a quorum of 2f + 1 = 3, both would commit.
  chapter: byzantine
  position: 350
  counterpart: five-wrong
  expects: { violated: [], answered: 5, views: { min: 1 } }
  point:
    control: "quorum:3..4"
    at_ms: 160
    sentence: >
      The traitor votes for both proposals, which gives each 3 votes. Among 5 replicas the quorum is
      4, so neither passes, and nobody is split.
    proof: >
      servers == 5 and byzantine == 1 and count(rule(name = propose, node = 0, sequence = 1, time_ms
      <= at_ms)) == 2 and count(rule(name = pre-prepared, sequence = 1, time_ms <= at_ms)) / 2 + 1
      == 3 and not reached(name = prepared, round = 0) and first(reached(name = prepared)).votes ==
      4 and holds(agreement)
    view: votes

nodes: 5
script:
  - { do: corrupt, node: 0, behaviour: two-faced, camps: [[1, 2], [3, 4]] }
