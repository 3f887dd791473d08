preset:
  title: One no vote aborts the transaction
  description: >
    Participant 2 votes no. Atomic commit needs a yes vote from every participant, not from a
    majority, so all abort.
  watch: Participant 2 aborts at once. The others must wait for the coordinator.
  chapter: normal
  position: 20
  expects: { violated: [], answered: 0 }
  point:
    control: n
    at_ms: 25
    sentence: >
      Participant 2 has voted no, so the coordinator tells all to abort. A commit needs every vote,
      not just a majority.
    proof: >
      sent(kind = vote-no, from = 2, time_ms < at_ms) and count(sent(kind = vote-yes)) == 2 and
      sent(kind = abort, from = 0, time_ms <= at_ms) and aborted == 3

protocol: commit
latency: { model: constant, ms: 10 }
settings: { vote_no: [2] }
