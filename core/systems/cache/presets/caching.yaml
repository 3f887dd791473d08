preset:
  title: >
    Caching: the readers are far away
  description: >
    Clients in Tokyo, Sydney and Mumbai read from an origin in Virginia. A cache near them shortens
    every read that it can serve. Once there are writes, it also serves stale values.
  watch: Add caches. Then lower the share of reads, so that there are writes.
  chapter: normal
  position: 10
  expects: { violated: [], answered: 60, views: 0 }
  point:
    control: n
    then: "n:3"

protocol: cache
cast: { edges: 0 }
latency:
  model: regions
  places: [virginia, tokyo, sydney, mumbai]
  of: [virginia, tokyo, sydney, mumbai]
  round_trip_ms:
    - [30, 146, 198, 190]
    - [146, 30, 106, 122]
    - [198, 106, 30, 152]
    - [190, 122, 152, 30]
settings: { demo: caching, ttl_ms: 3000 }
workload: { requests: 20, arrivals: even, rate_per_s: 12, keys: 1 }
