preset:
  title: Stale reads with R = W = 1
  description: >
    Each write goes to one of three replicas, and each read queries one. That is fast, but the
    quorums need not overlap. The result is often a stale read: a value that was already
    overwritten.
  watch: A read that returns an overwritten value.
  chapter: beyond-the-bound
  position: 40
  counterpart: majority-answers
  expects: { violated: [fresh, atomic], answered: 80, views: 0 }
  point:
    control: r
    at_ms: 263
    sentence: >
      With R = W = 1, the quorums need not overlap. Client 6 asks a replica that no completed write
      has reached, and its read is stale.
    proof: >
      max(response.replies) == 1 and response(node = 6, read = true, time_ms <= at_ms, result =
      "0000000000000000") and response(read = false, time_ms < 150) and violated(fresh)
    violation: true
    nodes: [0, 1, 6]

protocol: store
clients: 4
settings: { r: 1, w: 1, ask: exact }
workload: { requests: 20, gap_ms: 50 }
