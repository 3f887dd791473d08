preset:
  title: A lease expires
  description: >
    An invalidation is lost, but each entry has a 3 s lease. The origin acknowledges the PUT only
    when that lease has expired. No read is stale, but the writer waits.
  watch: The latency of the PUT.
  chapter: omissions
  position: 100
  counterpart: lost-invalidation
  expects: { violated: [], answered: 241, views: 0, drops: [partition] }
  point:
    control: "lease_ms:500..6000"
    at_ms: 2800
    sentence: >
      Cache 1 missed the invalidation, so the origin delays the PUT ack until that lease expires.
      The writer waits, but no read is stale.
    proof: >
      lost(kind = invalidate, to = 1) and rule(name = wait, time_ms <= at_ms) and first(sent(kind =
      stored)).time_ms > at_ms and first(sent(kind = stored)).time_ms == first(sent(kind = fetched,
      to = 1)).time_ms + scenario("settings.lease_ms") and stale == 0

protocol: cache
until_ms: 60000
latency: { model: constant, ms: 40 }
settings: { coherence: lease, lease_ms: 3000 }
workload: { requests: 80, gap_ms: 200, reads_per_mille: 1000, keys: 1 }
script:
  - { at_ms: 1900, do: cut, from: 0, to: 1, kinds: [invalidate], until_ms: 3000 }
  - { at_ms: 2000, do: request, client: 4, read: false, key: 0 }
