preset:
  title: >
    Byzantine fault: wrong replies
  description: >
    A Byzantine leader, server 0, sends the client wrong replies. A Raft client trusts a single
    reply, so it accepts them. A pBFT client waits for f + 1 matching replies.
  watch: The client accepts a result that no server computed.
  chapter: beyond-the-bound
  position: 340
  expects: { violated: [answer], answered: 5 }
  point:
    control: none
    at_ms: 1209
    sentence: >
      A Raft client trusts a single reply. So it accepts a false result from the Byzantine leader,
      although all logs agree.
    proof: >
      delivered(kind = reply, from = 0, lie = true, time_ms <= at_ms) and response(replies = 1,
      time_ms <= at_ms) and violated(answer) and holds(log-matching)
    violation: true

protocol: raft
settings: { timeouts_ms: [400, 600, 800, 1000, 1200] }
script:
  - { at_ms: 0, do: corrupt, node: 0, behaviour: false-answer }
