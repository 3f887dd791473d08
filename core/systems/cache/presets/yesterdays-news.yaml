preset:
  title: Stale reads until the TTL expires
  description: >
    Without invalidation, an edge cache serves a stale entry for the rest of its 10 s TTL (time to
    live).
  watch: >
    A stale read: a GET returns a value that has already been overwritten.
  chapter: beyond-the-bound
  position: 70
  counterpart: told-of-changes
  expects: { violated: [fresh], answered: 180, views: 0 }
  point:
    control: coherence
    at_ms: 2260
    sentence: >
      Without invalidation, the caches never hear of a write. They serve the overwritten values for
      the rest of their 10 s TTL.
    proof: >
      messages(invalidate) == 0 and rule(name = change, time_ms <= at_ms) and not rule(name = miss,
      node = 1, time_ms > at_ms, time_ms < 10000) and rule(name = miss, node = 1, time_ms > 10000)
      and violated(fresh) and holds(bounded-stale)
    violation: true
    messages: object

protocol: cache
until_ms: 60000
latency: { model: constant, ms: 40 }
workload: { requests: 60, gap_ms: 200, reads_per_mille: 800, keys: 3 }
