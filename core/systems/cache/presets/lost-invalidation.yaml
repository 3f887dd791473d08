preset:
  title: A lost invalidation
  description: >
    The origin sends each invalidation only once, and the one for edge cache 1 is lost. Without a
    TTL, that cache serves its stale entry forever.
  watch: Edge cache 1 still serves a value that was overwritten long ago.
  chapter: beyond-the-bound
  position: 90
  counterpart: a-lease-runs-out
  expects: { violated: [fresh, converges], answered: 241, views: 0, drops: [partition] }
  point:
    control: coherence
    at_ms: 12000
    sentence: >
      The invalidation for cache 1 was lost, and no TTL limits its entry. It serves the old x
      forever, while the others have the new one.
    proof: >
      scenario("settings.coherence") == "invalidate" and lost(kind = invalidate, to = 1) and
      report("edges.0.state.entries.0.version") == 0 and report("edges.1.state.entries.0.version")
      == 1 and report("edges.2.state.entries.0.version") == 1 and last(delivered(kind =
      fetched)).time_ms < at_ms and violated(converges)
    violation: true

protocol: cache
until_ms: 60000
latency: { model: constant, ms: 40 }
settings: { coherence: invalidate }
workload: { requests: 80, gap_ms: 200, reads_per_mille: 1000, keys: 1 }
script:
  - { at_ms: 1900, do: cut, from: 0, to: 1, kinds: [invalidate], until_ms: 3000 }
  - { at_ms: 2000, do: request, client: 4, read: false, key: 0 }
