preset:
  title: Cache invalidation
  description: >
    The origin tracks which edge caches hold a key and sends them an invalidation on every write.
    Entries stay valid until then. In this run, no read is stale.
  watch: An invalidation goes to each edge cache that holds the key.
  chapter: normal
  position: 80
  counterpart: yesterdays-news
  expects: { violated: [], answered: 180, views: 0 }
  point:
    control: coherence
    at_ms: 3180
    sentence: >
      On a write to y, the origin sends an invalidation to each cache that holds it. They drop the
      entry, so their next GET fetches the new value.
    proof: >
      scenario("settings.coherence") == "invalidate" and count(sent(kind = invalidate, time_ms =
      last(rule(name = change, time_ms <= at_ms)).time_ms)) == 3 and distinct(rule(name = miss,
      time_ms > at_ms).node) == 3 and stale == 0 and first(response(read = false, time_ms >
      at_ms)).key == 1 and distinct(rule(name = forget, time_ms > at_ms, time_ms < at_ms + 30).node)
      == 3
    messages: invalidate

protocol: cache
until_ms: 60000
latency: { model: constant, ms: 40 }
settings: { coherence: invalidate }
workload: { requests: 60, gap_ms: 200, reads_per_mille: 800, keys: 3 }
