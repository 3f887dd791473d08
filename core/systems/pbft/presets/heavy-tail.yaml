preset:
  title: Heavy-tailed latency
  description: >
    Message latency is heavy-tailed (Pareto): at least 20 ms, usually a few tens, and rarely up to 3
    s. A quorum needs only the fastest replicas, so it masks most of the tail latency.
  watch: Messages that arrive long after their request has completed.
  chapter: timing
  position: 220
  expects: { violated: [], answered: 12 }
  point:
    control: "quorum:3..4"
    at_ms: 340
    sentence: >
      One PREPARE takes over a second, but m1 is answered long before. A quorum needs only the
      fastest votes, so it masks that tail latency.
    proof: >
      count(delivered(kind = prepare, sequence = 1, latency_ms > 1000, time_ms > at_ms)) == 1 and
      response(number = 1).latency_ms < 200 and actions == 0
    view: spacetime

workload: { requests: 12, gap_ms: 200 }
latency: { model: pareto, min_ms: 20, shape: 1.1, max_ms: 3000 }
