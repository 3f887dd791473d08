preset:
  title: >
    Three replicas: below the 3f + 1 bound
  description: >
    One Byzantine fault needs 3f + 1 = 4 replicas. With three and a quorum of two, the equivocating
    primary forms a quorum with each backup, and they commit conflicting proposals.
  watch: Two honest replicas execute different requests at one sequence number.
  chapter: beyond-the-bound
  position: 500
  counterpart: two-faced-held
  expects: { violated: [agreement, prepared-uniqueness], answered: 5 }
  point:
    control: "n:3..4"
    at_ms: 220
    sentence: >
      Among 3 replicas, two quorums of 2 may share only the traitor. It votes for both proposals, so
      the honest replicas execute different ones.
    proof: >
      servers == 3 and byzantine == 1 and first(reached(name = prepared)).votes == 2 and
      count(rule(name = propose, node = 0, sequence = 1)) == 2 and violated(agreement).time_ms <=
      at_ms and executed(node = 1, sequence = 1, time_ms <= at_ms) and executed(node = 2, sequence =
      1, time_ms <= at_ms)
    violation: true
    view: votes

nodes: 3
script:
  - { do: corrupt, node: 0, behaviour: two-faced, camps: [[1], [2]] }
