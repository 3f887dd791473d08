preset:
  title: Peak throughput at four servers
  description: >
    With all-to-all state updates, 4 servers reach the peak throughput of 143 requests per second.
    An update costs 1/16 of a request's work, so horizontal scaling pays only up to √16 = 4 servers.
  watch: Four servers have a higher throughput than eight.
  chapter: timing
  position: 170
  expects: { violated: [], answered: 1280, views: 0 }
  point:
    control: "n:1..12"
    at_ms: 8962
    sentence: >
      Throughput peaks at 4 servers. A fifth would cost more in all-to-all state updates than it
      adds in capacity.
    proof: >
      scenario("cast.servers") == 4 and messages(share) == asked * scenario("cast.servers") *
      (scenario("cast.servers") - 1) and answered_per_s > 1000 * 5 / (16 + 5 * 4) and answered_per_s
      > 1000 * 3 / (16 + 3 * 2)
    chart: scaling

protocol: service
cast: { servers: 4, clients: 32 }
latency: { model: constant, ms: 1 }
workload: { requests: 40, gap_ms: 0, work_ms: 16 }
settings: { policy: least-loaded, share: tell-all, timeout_ms: 60000 }
until_ms: 60000
