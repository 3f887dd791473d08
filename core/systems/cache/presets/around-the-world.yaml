preset:
  title: A CDN with eight sites
  description: >
    A content delivery network (CDN) has its origin in Virginia and an edge cache at each of eight
    sites. At each site, the first GET for a key is a cache miss and travels to Virginia. Later GETs
    are local cache hits.
  watch: The response time once the caches are warm.
  chapter: normal
  position: 30
  expects: { violated: [], answered: 320, views: 0 }
  point:
    control: "ttl_ms:100..10000"
    at_ms: 9820
    sentence: >
      Only a site's first GET for a key misses and travels to the origin. As the edge caches warm
      up, nearly all GETs become local hits of 1 ms.
    proof: >
      scenario("cast.edges") == 8 and hit > 0.75 and latency_p50_ms == 1 and messages(fetch) <= 8 *
      scenario("workload.keys") and distinct(response(latency_ms = 1).node) == 8 and
      count(response(time_ms > 8000, latency_ms = 1)) > 0.9 * count(response(time_ms > 8000))
    chart: shares

protocol: cache
cast: { edges: 8 }
clients: 8
latency:
  model: regions
  places: [virginia, oregon, sao-paulo, ireland, frankfurt, mumbai, tokyo, sydney]
  of: [virginia, virginia, oregon, sao-paulo, ireland, frankfurt, mumbai, tokyo, sydney, virginia, oregon, sao-paulo, ireland, frankfurt, mumbai, tokyo, sydney]
settings: { ttl_ms: 60000 }
workload: { requests: 40, gap_ms: 200, reads_per_mille: 1000 }
