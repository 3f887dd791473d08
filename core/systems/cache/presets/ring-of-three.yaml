preset:
  title: Consistent hashing with three caches
  description: >
    Twelve keys are sharded over three caches, each with four virtual nodes on a hash ring. One
    cache crashes after 2 s.
  watch: Only the keys of the crashed cache move.
  chapter: crashes
  position: 220
  expects: { violated: [], answered: 100, views: 0 }
  point:
    control: routing
    at_ms: 4000
    sentence: >
      With consistent hashing, only the two keys of crashed cache 2 move. The other ten stay where
      they are cached.
    proof: >
      scenario("settings.routing") == "ring" and crashes_of(2, 2) == 1 and count(rule(name = miss,
      node = 2)) == 2 and count(rule(name = miss, time_ms > 2000)) == 2 and messages(fetch) == 12 +
      2
    chart: ring

protocol: cache
cast: { edges: 3 }
clients: 1
latency: { model: constant, ms: 20 }
settings: { routing: ring, points: 4, timeout_ms: 200 }
workload: { requests: 100, gap_ms: 0, keys: 12, zipf_per_mille: 0 }
script:
  - { at_ms: 2000, do: crash, node: 2 }
