preset:
  title: Thundering herd (cache stampede)
  description: >
    One key gets 200 requests per second. Whenever its entry expires, every GET misses and goes to
    the origin until the first reply arrives: a thundering herd.
  watch: The origin load spikes every 2 s.
  chapter: beyond-the-bound
  position: 130
  counterpart: one-line
  expects: { violated: [one-fetch], answered: 2400, views: 0 }
  point:
    control: coalesce
    at_ms: 125
    sentence: >
      A popular key is not in the cache. Until the first reply returns, every GET misses and sends
      its own fetch: a thundering herd hits the origin.
    proof: >
      count(sent(kind = fetch, time_ms <= at_ms)) >= 10 and count(sent(kind = fetch, time_ms <=
      at_ms)) == count(rule(name = miss, time_ms <= at_ms)) and not rule(name = hit, time_ms <=
      at_ms) and scenario("workload.keys") == 1 and violated(one-fetch)
    violation: true
    messages: fetch

protocol: cache
cast: { edges: 1 }
latency: { model: constant, ms: 50 }
settings: { ttl_ms: 2000, coalesce: false }
workload: { requests: 800, arrivals: poisson, rate_per_s: 200, reads_per_mille: 1000, keys: 1 }
