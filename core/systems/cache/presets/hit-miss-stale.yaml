preset:
  title: Cache hits, misses and stale reads
  description: >
    A CDN has its origin in Virginia and three edge caches. A cache miss travels to the origin; a
    cache hit takes 40 ms. After a write, the caches serve the stale entry until its 800 ms TTL
    (time to live) expires.
  watch: The version of key x in each cache. The bar below it shrinks as its TTL runs out.
  chapter: timing
  position: 20
  expects: { violated: [fresh], answered: 181, views: 0 }
  point:
    control: "ttl_ms:100..2000"
    at_ms: 475
    sentence: >
      A hit is fast because it skips the origin. So after a write, Oregon and Frankfurt keep reading
      the old x until its TTL expires.
    proof: >
      scenario("settings.ttl_ms") == 800 and rule(name = change, time_ms <= at_ms) and
      first(violated(fresh)).time_ms <= at_ms and last(response(node = 4, key = 0, time_ms <=
      at_ms)).result == "0001000000000000" and last(response(node = 5, key = 0, time_ms <=
      at_ms)).result == "0001000000000000" and min(response.latency_ms) == 40 and
      holds(bounded-stale)
    violation: true

protocol: cache
latency:
  model: regions
  places: [virginia, oregon, frankfurt, tokyo]
  of: [virginia, oregon, frankfurt, tokyo, oregon, frankfurt, tokyo]
  round_trip_ms: [[40, 66, 90, 146], [66, 40, 142, 98], [90, 142, 40, 226], [146, 98, 226, 40]]
settings: { ttl_ms: 800 }
workload: { requests: 60, gap_ms: 10, reads_per_mille: 950, keys: 3, zipf_per_mille: 1500 }
script:
  - { at_ms: 110, do: request, client: 4, read: false, key: 0 }
