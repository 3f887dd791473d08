preset:
  title: The normal case
  description: >
    pBFT is state machine replication: all replicas execute the same requests in the same order.
    Four replicas tolerate f = 1 Byzantine fault. Each request passes PRE-PREPARE, PREPARE and
    COMMIT, and the client accepts f + 1 = 2 matching replies.
  watch: Five message delays from request to reply, and how each phase collects its quorum.
  chapter: normal
  position: 10
  expects: { violated: [], answered: 5, views: 0 }
  point:
    control: n
    at_ms: 175
    sentence: >
      A request takes five message delays. In two of them the replicas vote, so that all execute it
      at the same sequence number.
    proof: >
      actions == 0 and count(executed(sequence = 1, time_ms <= at_ms)) == servers and
      count(delivered(kind = request, time_ms <= at_ms)) == 1 and delivered(kind = pre-prepare,
      time_ms <= at_ms) and count(reached(name = prepared, sequence = 1, time_ms <= at_ms)) ==
      servers and count(reached(name = committed, sequence = 1, time_ms <= at_ms)) == servers and
      response(number = 1, time_ms <= at_ms) and holds(agreement)
    view: spacetime

seed: 7
