preset:
  title: Basic HotStuff
  description: >
    A leader proposes a block. Votes go to it alone, and it sends them on as a quorum certificate
    (QC). After three such rounds, the block is decided.
  watch: >
    The replicas never talk to each other: every round is a star around the leader.
  chapter: normal
  position: 20
  expects: { violated: [], answered: 5, views: 6 }
  point:
    control: n
    at_ms: 251
    sentence: >
      Votes go to the leader alone, which sends them on as one quorum certificate. So each phase is
      a star, and not all-to-all.
    proof: >
      count(sent(kind = prepare-vote, time_ms <= at_ms)) == 3 and count(sent(kind = prepare-vote, to
      = 0, time_ms <= at_ms)) == 3 and sent(kind = pre-commit, from = 0, copies = 3, time_ms <=
      at_ms) and not delivered(from > 0, from < 4, to > 0, to < 4, time_ms <= at_ms)
    view: spacetime

protocol: hotstuff
settings: { variant: basic }
