preset:
  title: Latency without a CDN
  description: >
    Clients at eight sites use the origin directly, without a CDN. Every request travels to
    Virginia, so latency grows with distance.
  watch: The farther a site is from Virginia, the longer its requests travel.
  chapter: timing
  position: 40
  expects: { violated: [], answered: 320, views: 0 }
  point:
    control: "n:0..8"
    at_ms: 4000
    sentence: >
      Without a CDN, every GET travels to the origin in Virginia. Distance sets the latency: 1 ms
      next door, 198 ms from Sydney.
    proof: >
      scenario("cast.edges") == 0 and miss == 1 and max(response(node = 1).latency_ms) == 1 and
      min(response(node = 8).latency_ms) == 198
    chart: map

protocol: cache
cast: { edges: 0 }
clients: 8
latency:
  model: regions
  places: [virginia, oregon, sao-paulo, ireland, frankfurt, mumbai, tokyo, sydney]
  of: [virginia, virginia, oregon, sao-paulo, ireland, frankfurt, mumbai, tokyo, sydney]
workload: { requests: 40, gap_ms: 200, reads_per_mille: 1000 }
