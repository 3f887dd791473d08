preset:
  title: Eventual consistency by anti-entropy
  description: >
    Each write goes to one replica only. Every 500 ms, anti-entropy reconciles each replica with
    another. Reads can be stale, but once the writes stop, all replicas converge: eventual
    consistency.
  watch: Replicas diverge while clients write, and converge at the end.
  chapter: beyond-the-bound
  position: 60
  expects: { violated: [fresh, atomic], answered: 60, views: 0 }
  point:
    control: anti_entropy_ms
    at_ms: 5012
    sentence: >
      Each write reaches one replica, so the replicas differ. Anti-entropy exchanges their versions,
      and they converge once the writes stop.
    proof: >
      scenario("settings.w") == 1 and scenario("settings.ask") == "exact" and rule(name = compare,
      time_ms = 5000) and last(response).time_ms < at_ms and rule(name = store, time_ms > at_ms) and
      holds(converges)
    chart: copies

protocol: store
clients: 2
settings: { r: 1, w: 1, ask: exact, anti_entropy_ms: 500 }
workload: { requests: 30, gap_ms: 50, keys: 3 }
