preset:
  title: Request coalescing
  description: >
    One key gets 200 requests per second. With request coalescing, GETs that miss during an origin
    fetch wait for its reply. The origin sees one fetch every 2 s.
  watch: The origin load, and the share of coalesced GETs.
  chapter: normal
  position: 140
  counterpart: thundering-herd
  expects: { violated: [], answered: 2400, views: 0 }
  point:
    control: coalesce
    at_ms: 128
    sentence: >
      A popular key is not in the cache, but only the first miss goes to the origin. The other GETs
      wait at the cache and share its reply.
    proof: >
      count(sent(kind = fetch, time_ms <= at_ms)) == 1 and count(rule(name = join, time_ms <=
      at_ms)) > 5 and holds(one-fetch)
    messages: fetched

protocol: cache
cast: { edges: 1 }
latency: { model: constant, ms: 50 }
settings: { ttl_ms: 2000 }
workload: { requests: 800, arrivals: poisson, rate_per_s: 200, reads_per_mille: 1000, keys: 1 }
