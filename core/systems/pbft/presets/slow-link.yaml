preset:
  title: One slow link
  description: >
    The link from the primary to one backup adds 900 ms of latency. That backup receives the others'
    PREPAREs and COMMITs long before the PRE-PREPARE.
  watch: One replica gets the votes before the proposal; the other three do not wait for it.
  chapter: timing
  position: 210
  expects: { violated: [], answered: 5, views: 0 }
  point:
    control: "quorum:3..4"
    at_ms: 500
    sentence: >
      The proposal is still on its way to replica 3, yet the client has its result: the other 3
      replicas are a quorum, and do not wait.
    proof: >
      delivered(kind = pre-prepare, to = 3, sequence = 1, time_ms > at_ms) and response(number = 1,
      time_ms <= at_ms) and count(executed(node < 3, time_ms <= at_ms)) == 3 and not executed(node =
      3, time_ms <= at_ms)
    view: spacetime

script:
  - { do: slow, from: 0, to: 3, extra_ms: 900 }
