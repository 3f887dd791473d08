preset:
  title: >
    Stale-while-revalidate: latency over freshness
  description: >
    The origin is slow, and an entry with a TTL of 1 s has expired. With stale-while-revalidate, the
    edge cache serves it at once and refreshes it in the background. Two GETs take 40 ms each
    instead of 380 ms and 330 ms, but both are stale reads.
  watch: >
    The GETs at 1500 ms and 1550 ms cause one fetch and do not wait for it. The GET at 2000 ms is a
    cache hit on the new version.
  chapter: timing
  position: 150
  expects: { violated: [fresh], answered: 5, views: 0 }
  point:
    control: "stale_while_revalidate_ms:0..60000"
    at_ms: 1530
    sentence: >
      The cache serves its expired entry at once and refreshes it in the background. Nobody waits
      for the slow origin, but the reads are stale.
    proof: >
      count(rule(name = revalidate, time_ms <= at_ms)) == 1 and last(sent(kind = fetch)).time_ms <
      at_ms and last(delivered(kind = fetched)).time_ms > at_ms and max(response(read = true,
      time_ms > 1500).latency_ms) == 40 and count(violated(fresh)) == 2
    violation: true

protocol: cache
cast: { edges: 1 }
clients: 2
latency: { model: constant, ms: 20 }
settings: { ttl_ms: 1000, stale_while_revalidate_ms: 60000 }
workload: { requests: 0, keys: 1 }
script:
  - { at_ms: 0, do: request, client: 2, read: true, key: 0 }
  - { at_ms: 500, do: slow, from: 0, to: 1, extra_ms: 300 }
  - { at_ms: 1200, do: request, client: 3, read: false, key: 0 }
  - { at_ms: 1500, do: request, client: 2, read: true, key: 0 }
  - { at_ms: 1550, do: request, client: 3, read: true, key: 0 }
  - { at_ms: 2000, do: request, client: 2, read: true, key: 0 }
