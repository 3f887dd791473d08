preset:
  title: A thundering herd of three clients
  description: An entry expires, and three clients ask for it before the origin can reply.
  watch: The three GETs cause three fetches of the same key.
  chapter: beyond-the-bound
  position: 230
  expects: { violated: [one-fetch], answered: 4, views: 0 }
  point:
    control: coalesce
    at_ms: 497
    sentence: >
      The entry has expired, and three GETs miss before the origin can reply. Each sends its own
      fetch for the same key.
    proof: >
      count(rule(name = miss, time_ms > 400, time_ms <= at_ms)) == 3 and count(sent(kind = fetch,
      time_ms > 400, time_ms <= at_ms)) == 3 and not delivered(kind = fetched, time_ms > 400,
      time_ms <= at_ms) and scenario("workload.keys") == 1
    violation: true

protocol: cache
cast: { edges: 1 }
clients: 3
latency: { model: constant, ms: 50 }
settings: { ttl_ms: 300, coalesce: false }
workload: { requests: 0, keys: 1 }
script:
  - { at_ms: 0, do: request, client: 2, read: true, key: 0 }
  - { at_ms: 400, do: request, client: 2, read: true, key: 0 }
  - { at_ms: 420, do: request, client: 3, read: true, key: 0 }
  - { at_ms: 440, do: request, client: 4, read: true, key: 0 }
