preset:
  title: Two-phase commit
  description: >
    The coordinator asks three participants to vote. All vote yes, so it logs the decision to commit
    and sends it. Two-phase commit takes three message delays until every participant has decided.
  watch: >
    Each participant is in doubt, and holds its locks, from its vote until the decision arrives.
  chapter: normal
  position: 10
  expects: { violated: [], answered: 0 }
  point:
    control: crash-the-coordinator
    at_ms: 25
    sentence: >
      All participants have voted yes, so the coordinator logs its decision and sends commit. Until
      it arrives, they hold their locks.
    proof: >
      count(delivered(kind = vote-yes, time_ms <= at_ms)) == 3 and reached(name = committed, node =
      0, time_ms <= at_ms) and sent(kind = commit, time_ms <= at_ms) and count(reached(name =
      committed, time_ms > at_ms)) == 3

protocol: commit
latency: { model: constant, ms: 10 }
