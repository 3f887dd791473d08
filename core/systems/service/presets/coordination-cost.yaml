preset:
  title: Coordination limits throughput
  description: >
    After each request, every server sends a state update to every other. This work grows faster
    than the number of servers.
  watch: In the Scalability chart, throughput rises with the first servers and then falls.
  chapter: timing
  position: 420
  expects: { violated: [], answered: 120, views: 0 }
  point:
    control: "share_ms:0..10"
    at_ms: 2802
    sentence: >
      Each request makes every server update every other. That work grows faster than capacity, so
      throughput peaks at three servers.
    proof: >
      scenario("cast.servers") == 3 and messages(share) == asked * scenario("cast.servers") *
      (scenario("cast.servers") - 1) and answered_per_s > 1000 * 4 / (40 + 5 * 4 * 3) and
      answered_per_s > 1000 * 2 / (40 + 5 * 2)
    chart: scaling

protocol: service
cast: { servers: 3, clients: 6 }
latency: { model: constant, ms: 1 }
workload: { requests: 20, gap_ms: 0, work_ms: 40 }
settings: { policy: least-loaded, share: tell-all, share_ms: 5, timeout_ms: 60000 }
