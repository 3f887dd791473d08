preset:
  title: >
    Partial synchrony: termination once delays end
  description: >
    The same four links are slow, but only for 500 ms. Then the algorithm terminates. FLP says that
    a run without a decision exists, not that it is likely.
  watch: The rounds after 500 ms.
  chapter: timing
  position: 30
  expects: { violated: [], answered: 0 }
  point:
    control: slow.duration_ms
    at_ms: 560
    sentence: >
      The vote stays bivalent while the links are slow. Once the delays end at 500 ms, two rounds
      suffice: only timing kept it open.
    proof: >
      count(healed(time_ms = 500)) == 4 and sent(kind = report-0, round = 26, time_ms = 500) and
      sent(kind = report-1, round = 26, time_ms = 500) and count(reached(name = "decides 0", round =
      27, time_ms <= at_ms)) == servers
    chart: rounds

protocol: vote
until_ms: 10000
latency: { model: constant, ms: 10 }
script:
  - { do: slow, from: 0, to: 1, kinds: [report-0, report-1], extra_ms: 20, until_ms: 500 }
  - { do: slow, from: 1, to: 2, kinds: [report-0, report-1], extra_ms: 20, until_ms: 500 }
  - do: slow
    from: 0
    to: 2
    kinds: [propose-0, propose-1, propose-none]
    extra_ms: 20
    until_ms: 500
  - do: slow
    from: 1
    to: 0
    kinds: [propose-0, propose-1, propose-none]
    extra_ms: 20
    until_ms: 500
