preset:
  title: Geo-replication and quorum latency
  description: >
    Geo-replication places three replicas in Frankfurt, Virginia and Tokyo. The client is in
    Frankfurt. A quorum of two needs a reply from overseas, so consistency costs a wide-area round
    trip.
  watch: The read latency, and what it would be with R = 1.
  chapter: timing
  position: 200
  expects: { violated: [], answered: 12, views: 0 }
  point:
    control: r
    at_ms: 630
    sentence: >
      The replica in Frankfurt has replied at once, but a quorum of two also needs Virginia. So
      every read costs a 90 ms round trip overseas.
    proof: >
      scenario("latency.model") == "regions" and min(response.replies) == 2 and
      near(min(response(read = true).latency_ms), 90, 1) and near(max(response(read =
      true).latency_ms), 90, 1) and delivered(kind = value, from = 0, time_ms > 550, time_ms <
      at_ms) and delivered(kind = value, from = 1, time_ms > at_ms, time_ms < 660)

protocol: store
nodes: 3
clients: 1
latency:
  model: regions
  places: [frankfurt, virginia, tokyo]
  of: [frankfurt, virginia, tokyo, frankfurt]
workload: { requests: 12, gap_ms: 100 }
