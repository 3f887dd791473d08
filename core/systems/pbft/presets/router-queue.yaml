preset:
  title: Router queue overflow
  description: >
    The primary sends through a router that queues six messages and needs 8 ms for each. Four
    clients overload it. Messages that arrive at a full queue are dropped: an omission failure
    caused by congestion.
  watch: Load causes the loss, not chance. The backups suspect the primary and replace it.
  chapter: omissions
  position: 140
  expects: { violated: [], answered: 24, views: { min: 1 }, drops: [router-queue-overflow] }
  point:
    control: "clients:1..4"
    at_ms: 104
    sentence: >
      Four proposals at once overflow the primary's router queue. The last two reach too few
      backups, so load alone forces a view change.
    proof: >
      count(rule(name = propose, time_ms <= at_ms)) == 4 and count(lost(reason =
      router-queue-overflow, kind = pre-prepare, round = 0, sequence = 3)) == 2 and
      count(lost(reason = router-queue-overflow, kind = pre-prepare, round = 0, sequence = 4)) == 2
      and not reached(name = prepared, round = 0, sequence = 3) and not reached(name = prepared,
      round = 0, sequence = 4) and entered(round = 1) and actions == 1
    messages: pre-prepare
    view: spacetime

clients: 4
workload: { requests: 6, gap_ms: 50 }
script:
  - { do: omit, node: 0, direction: send, cause: router-queue-overflow, capacity: 6, service_ms: 8 }
