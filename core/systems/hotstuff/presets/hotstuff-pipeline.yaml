preset:
  title: Four requests in a pipeline
  description: >
    With pipelining, each QC is the first phase of one block, the second of its parent and the third
    of its grandparent. The leader changes in every view.
  watch: >
    The results arrive at 90, 110, 130 and 150 ms: one for each view.
  chapter: normal
  position: 50
  expects: { violated: [], answered: 4, views: 8 }
  point:
    control: "clients:1..8"
    at_ms: 75
    sentence: >
      One quorum certificate does the work of three phases: it certifies m3, locks m2 and commits
      m1. So every view completes a request.
    proof: >
      reached(name = certified, sequence = 3, time_ms = 70) and reached(name = locked, sequence = 2,
      time_ms = 70) and executed(sequence = 1, time_ms = 70) and at_ms >= 70 and count(response) ==
      4 and last(response).time_ms - first(response).time_ms == 3 * 20
    nodes: [0, 1, 2, 3]
    messages: proposal

protocol: hotstuff
latency: { model: constant, ms: 10 }
workload: { requests: 1 }
clients: 4
settings: { views_per_leader: 1 }
