preset:
  title: A race between fetch and invalidation
  description: >
    A race condition: an invalidation overtakes a slow reply from the origin. The edge cache
    forwards the reply to the client but does not cache it, because it is already stale.
  watch: The invalidation arrives first, and the next GET is a cache miss.
  chapter: timing
  position: 110
  expects: { violated: [], answered: 3, views: 0 }
  point:
    control: broken
    at_ms: 390
    sentence: >
      The invalidation overtakes the origin's slow reply. Cache 1 forwards that reply but must not
      store it: no second invalidation would come.
    proof: >
      first(sent(kind = fetched)).time_ms < first(sent(kind = invalidate)).time_ms and
      first(delivered(kind = invalidate)).time_ms < first(delivered(kind = fetched)).time_ms and
      rule(name = overtaken, node = 1, time_ms <= at_ms) and rule(name = miss, node = 1, time_ms >
      at_ms) and scenario("settings.coherence") == "invalidate" and messages(invalidate) == 1
    view: spacetime

protocol: cache
until_ms: 60000
clients: 2
latency: { model: constant, ms: 20 }
settings: { coherence: invalidate }
workload: { requests: 0, keys: 1 }
script:
  - { do: slow, from: 0, to: 1, kinds: [fetched], extra_ms: 300, until_ms: 200 }
  - { at_ms: 10, do: request, client: 4, read: true, key: 0 }
  - { at_ms: 100, do: request, client: 5, read: false, key: 0 }
  - { at_ms: 600, do: request, client: 4, read: true, key: 0 }
