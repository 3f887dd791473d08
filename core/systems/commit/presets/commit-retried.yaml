preset:
  title: An idempotent retry
  description: >
    The acknowledgement of participant 1 is lost, so the coordinator sends its decision again.
    Committing is idempotent: the second message changes nothing.
  watch: Participant 1 receives the decision twice, and ends in the same state as the others.
  chapter: omissions
  position: 30
  expects: { violated: [], answered: 0 }
  point:
    control: acks
    at_ms: 140
    sentence: >
      The acknowledgement of participant 1 was lost, so the coordinator sends commit again. That is
      safe: committing is idempotent.
    proof: >
      lost(kind = ack, from = 1, time_ms < at_ms) and rule(name = resend, time_ms <= at_ms) and
      count(delivered(kind = commit, to = 1)) == 2 and count(reached(name = committed, node = 1)) ==
      1
    view: spacetime

protocol: commit
latency: { model: constant, ms: 10 }
script:
  - { until_ms: 130, do: omit, node: 1, kinds: [ack] }
