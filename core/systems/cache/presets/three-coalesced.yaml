preset:
  title: Request coalescing for three clients
  description: An entry expires, and three clients ask for it before the origin can reply.
  watch: The three GETs wait for a single fetch.
  chapter: normal
  position: 240
  expects: { violated: [], answered: 4, views: 0 }
  point:
    control: coalesce
    at_ms: 525
    sentence: >
      Three GETs miss, but only the first goes to the origin. The other two wait at the cache, and
      one reply serves all three.
    proof: >
      count(sent(kind = fetch, time_ms > 400)) == 1 and count(rule(name = join, time_ms <= at_ms))
      == 2 and count(sent(kind = object, time_ms = last(delivered(kind = fetched)).time_ms)) == 3

protocol: cache
cast: { edges: 1 }
clients: 3
latency: { model: constant, ms: 50 }
settings: { ttl_ms: 300 }
workload: { requests: 0, keys: 1 }
script:
  - { at_ms: 0, do: request, client: 2, read: true, key: 0 }
  - { at_ms: 400, do: request, client: 2, read: true, key: 0 }
  - { at_ms: 420, do: request, client: 3, read: true, key: 0 }
  - { at_ms: 440, do: request, client: 4, read: true, key: 0 }
