preset:
  title: Geo-replication across four continents
  description: >
    Geo-replication with seven replicas on four continents. A quorum is five, so the five nearest
    replicas determine the latency and nobody waits for the farthest two.
  watch: Which votes complete the quorum, and which come too late to matter.
  chapter: normal
  position: 50
  expects: { violated: [], answered: 5, views: 0 }
  point:
    control: "quorum:5..7"
    at_ms: 268
    sentence: >
      Each replica needs only the first 5 of 7 votes. So the client has its result while COMMITs
      from distant replicas are still on their way.
    proof: >
      servers == 7 and first(reached(name = committed)).votes == 5 and response(number = 1, time_ms
      <= at_ms) and count(delivered(kind = commit, sequence = 1, time_ms > at_ms, latency_ms > 100))
      > 5
    messages: commit

nodes: 7
latency:
  model: regions
  jitter_ms: 4
  places: [virginia, oregon, ireland, frankfurt, mumbai, tokyo, sydney]
settings: { view_timeout_ms: 2000, client_timeout_ms: 4000 }
