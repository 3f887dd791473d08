preset:
  title: >
    Omission failures: 15 % message loss
  description: >
    The network drops 15 % of all messages. Timeouts and retransmission mask these omission
    failures: clients resend requests, lagging replicas fetch what they missed, and VIEW-CHANGEs are
    repeated.
  watch: Retransmitted requests, and view changes caused by message loss alone.
  chapter: omissions
  position: 130
  expects: { violated: [], answered: 5, drops: [router-queue-overflow] }
  point:
    control: none
    at_ms: 280
    sentence: >
      Lost votes leave replicas 0 and 1 short of a quorum. Replicas 2 and 3 still get one, and their
      two replies are enough for the client.
    proof: >
      lost(kind = commit, to = 0, time_ms <= at_ms) and lost(kind = prepare, to = 1, time_ms <=
      at_ms) and not lost(reason = corruption) and not executed(node <= 1, time_ms <= at_ms) and
      executed(node = 2, time_ms <= at_ms) and executed(node = 3, time_ms <= at_ms) and
      response(number = 1, replies = 2, time_ms <= at_ms)
    view: spacetime

script:
  - { do: omit, per_mille: 150 }
