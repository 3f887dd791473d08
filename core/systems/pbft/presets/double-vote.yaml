preset:
  title: >
    Equivocation by a backup: a double vote
  description: >
    A Byzantine backup votes twice at every sequence number: for the proposed request and for a
    digest that nobody proposed. Votes are counted per digest, so the second never reaches a quorum.
  watch: A vote for an unknown digest beside every quorum.
  chapter: byzantine
  position: 380
  expects: { violated: [], answered: 5, views: 0 }
  point:
    control: none
    at_ms: 160
    sentence: >
      Replica 2 votes for m1, and also for forged digests. Votes count per digest, so a forged one
      never gets near the quorum of 3.
    proof: >
      scenario("script.0.behaviour") == "double-vote" and count(delivered(kind = prepare, from = 2,
      to = 1, sequence = 1, time_ms <= at_ms)) == 2 and delivered(kind = prepare, from = 2, lie =
      true, time_ms <= at_ms) and not delivered(from != 2, lie = true) and first(reached(name =
      prepared)).votes == 3 and holds(prepared-uniqueness) and holds(validity)
    view: votes

script:
  - { do: corrupt, node: 2, behaviour: double-vote }
