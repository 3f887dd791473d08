preset:
  title: Binary consensus
  description: >
    Binary consensus among three processes: two start with 1, one with 0. Each waits for only one
    other, because the third may have crashed. So the order of messages determines the decision.
  watch: Which value is decided. Another random seed may give the other.
  chapter: normal
  position: 10
  expects: { violated: [], answered: 0 }
  point:
    control: n
    at_ms: 146
    sentence: >
      Process 0 begins with 0, but adopts 1 from process 2, which saw a majority for it. Then all
      hold 1, so round 2 decides it.
    proof: >
      sent(kind = report-0, from = 0, round = 1) and delivered(kind = propose-1, from = 2, to = 0,
      time_ms <= at_ms) and sent(kind = report-1, from = 0, round = 2, time_ms <= at_ms) and
      count(sent(kind = report-1, round = 2)) == servers and count(reached(name = "decides 1", round
      = 2)) == servers
    chart: rounds

protocol: vote
