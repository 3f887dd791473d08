preset:
  title: Read-only requests and tentative execution
  description: >
    Two optimizations. Read-only requests skip ordering. With tentative execution, replicas execute
    a write as soon as it is prepared. In return, the client waits for a quorum of matching replies
    instead of f + 1.
  watch: Two message delays for a read and four for a write, instead of five.
  chapter: normal
  position: 60
  expects: { violated: [], answered: 10, views: 0 }
  point:
    control: tentative
    at_ms: 660
    sentence: >
      Replicas reply to a write before it commits: four message delays instead of five. A read skips
      ordering, and takes only two.
    proof: >
      first(rule(name = tentative)).time_ms < first(reached(name = committed)).time_ms and
      response(number = 1, read = false, time_ms <= at_ms).latency_ms == 4 * 40 and response(number
      = 2, read = true, time_ms <= at_ms).latency_ms == 2 * 40 and count(rule(name = propose,
      time_ms <= at_ms)) == 1
    view: spacetime

latency: { model: constant, ms: 40 }
workload: { requests: 10, reads_per_mille: 500 }
settings: { tentative: true, read_only: true }
