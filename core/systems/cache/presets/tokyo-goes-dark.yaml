preset:
  title: A cold cache after a crash
  description: >
    The edge cache in Tokyo crashes. Its clients time out once and fail over to the next nearest
    one. Tokyo restarts as a cold cache: it is empty and must fetch every key from the origin again.
  watch: The origin load when the edge cache crashes, and again when it restarts.
  chapter: crashes
  position: 160
  expects: { violated: [], answered: 3600, views: 0, drops: [crashed] }
  point:
    control: none
    at_ms: 21050
    sentence: >
      The Tokyo cache lost its entries in a crash. Back in service, it is cold: it must fetch every
      key again, which loads the origin.
    proof: >
      crashes_of(3, 3) == 1 and count(rule(name = miss, node = 3, time_ms > 18000, time_ms <=
      at_ms)) > 1 and not rule(name = hit, node = 3, time_ms > 18000, time_ms <= at_ms) and
      count(sent(kind = fetch, time_ms > 21000, time_ms < 23000)) > 2 * count(sent(kind = fetch,
      time_ms > 18000, time_ms < 20000))
    nodes: [0, 3, 6, 9]
    messages: fetch

protocol: cache
until_ms: 60000
cast: { edges: 3 }
clients: 6
latency:
  model: regions
  places: [virginia, frankfurt, tokyo]
  of: [virginia, virginia, frankfurt, tokyo, virginia, frankfurt, tokyo, virginia, frankfurt, tokyo]
settings: { ttl_ms: 60000, retry_ms: 4000 }
workload: { requests: 600, arrivals: poisson, rate_per_s: 120, reads_per_mille: 1000, keys: 200 }
script:
  - { at_ms: 15000, do: crash, node: 3 }
  - { at_ms: 18000, do: restart, node: 3 }
