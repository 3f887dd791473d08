preset:
  title: The universal scalability law
  description: >
    Each request causes an all-to-all exchange of n(n-1) state updates among n servers. As the
    universal scalability law predicts, this coordination overhead outgrows the added capacity: 8
    servers have the throughput of 2, about 111 requests per second.
  watch: The servers are always busy, mostly with state updates.
  chapter: timing
  position: 160
  expects: { violated: [], answered: 1280, views: 0 }
  point:
    control: "n:1..12"
    at_ms: 11522
    sentence: >
      All-to-all state updates grow quadratically with the servers. At 8 servers they take most of
      the capacity, and throughput is past its peak.
    proof: >
      scenario("cast.servers") == 8 and messages(share) == asked * scenario("cast.servers") *
      (scenario("cast.servers") - 1) and messages(share) * scenario("settings.share_ms") > 3 * asked
      * 16 and answered_per_s < 1000 * 4 / (16 + 4 * 3)
    chart: scaling

protocol: service
cast: { servers: 8, clients: 32 }
latency: { model: constant, ms: 1 }
workload: { requests: 40, gap_ms: 0, work_ms: 16 }
settings: { policy: least-loaded, share: tell-all, timeout_ms: 60000 }
until_ms: 60000
