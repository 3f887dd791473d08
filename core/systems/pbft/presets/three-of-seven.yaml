preset:
  title: >
    Three Byzantine replicas of seven: unsafe
  description: >
    Seven replicas tolerate f = 2. Three Byzantine replicas exceed this fault threshold: they give
    each pair of honest replicas a quorum of five for a different proposal.
  watch: The attack that fails with two Byzantine replicas succeeds with three.
  chapter: beyond-the-bound
  position: 550
  counterpart: two-of-seven
  expects: { violated: [agreement, prepared-uniqueness, committed-local], answered: 5 }
  point:
    control: "quorum:5..6"
    at_ms: 190
    sentence: >
      Two quorums of 5 among 7 share 3 replicas, and here all 3 are traitors. So both proposals
      pass, and the honest replicas are split.
    proof: >
      servers == 7 and byzantine == 3 and first(reached(name = prepared)).votes == 5 and 2 * 5 -
      servers == 3 and violated(prepared-uniqueness) and violated(agreement).time_ms <= at_ms and
      executed(node = 4, sequence = 1, time_ms <= at_ms) and executed(node = 5, sequence = 1,
      time_ms <= at_ms)
    violation: true
    view: votes

nodes: 7
script:
  - { do: corrupt, node: 0, behaviour: two-faced, camps: [[3, 4], [5, 6]] }
  - { do: corrupt, node: 1, behaviour: two-faced, camps: [[3, 4], [5, 6]] }
  - { do: corrupt, node: 2, behaviour: two-faced, camps: [[3, 4], [5, 6]] }
