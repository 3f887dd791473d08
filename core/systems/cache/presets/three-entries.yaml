preset:
  title: An LRU cache with three entries
  description: >
    A cache starts cold, and has room for three of eight keys. Once it is full, each miss evicts the
    least recently used entry. Popularity follows a Zipf distribution.
  watch: The most popular key is nearly always cached, while the others come and go.
  chapter: normal
  position: 210
  expects: { violated: [], answered: 100, views: 0 }
  point:
    control: "capacity:1..8"
    at_ms: 1370
    sentence: >
      The cache is full with x, y and z. So the arriving k4 will evict z, the least recently used
      entry, while popular x stays.
    proof: >
      scenario("settings.capacity") == 3 and first(response(time_ms > at_ms)).key == 4 and
      last(response(key = 2, time_ms <= at_ms)).time_ms < min(last(response(key = 0, time_ms <=
      at_ms)).time_ms, last(response(key = 1, time_ms <= at_ms)).time_ms) and first(response(key =
      2, time_ms > at_ms)).latency_ms > 40 and first(response(key = 0, time_ms > at_ms)).latency_ms
      == 40 and count(response(key = 0)) > 0.4 * asked

protocol: cache
cast: { edges: 1 }
clients: 1
latency: { model: constant, ms: 20 }
settings: { coherence: invalidate, capacity: 3 }
workload: { requests: 100, gap_ms: 20, keys: 8, zipf_per_mille: 1500 }
