preset:
  title: >
    Two Byzantine replicas of seven: safe
  description: >
    The primary and a backup collude: they send two groups conflicting proposals and vote for both.
    Seven replicas tolerate f = 2, and only one group reaches the quorum of five.
  watch: The Byzantine replicas vote for both proposals; one proposal still lacks honest votes.
  chapter: byzantine
  position: 340
  counterpart: three-of-seven
  expects: { violated: [], answered: 5 }
  point:
    control: "quorum:4..6"
    at_ms: 170
    sentence: >
      Two traitors vote for both proposals. Two quorums of 5 among 7 share 3 replicas, so one is
      honest, and only m1 gets a quorum.
    proof: >
      servers == 7 and byzantine == 2 and count(rule(name = propose, sequence = 1, time_ms <=
      at_ms)) == 2 and delivered(kind = prepare, from = 1, to = 2, time_ms <= at_ms) and
      delivered(kind = prepare, from = 1, to = 5, time_ms <= at_ms) and reached(name = prepared,
      node = 2, time_ms <= at_ms).votes == 5 and 2 * 5 - servers == 3 and not reached(name =
      prepared, node >= 5, sequence = 1, time_ms <= at_ms) and report("replicas.2.executed.0.value")
      == "c7#1" and holds(prepared-uniqueness)
    view: votes

nodes: 7
script:
  - { do: corrupt, node: 0, behaviour: two-faced, camps: [[2, 3, 4], [5, 6]] }
  - { do: corrupt, node: 1, behaviour: two-faced, camps: [[2, 3, 4], [5, 6]] }
