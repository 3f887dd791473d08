preset:
  title: A retry storm at one server
  description: >
    A server at half its capacity slows down for 1 s. The client times out and sends each request
    three times, which sustains the overload: a metastable failure.
  watch: From 2 s on the server is back at full speed, yet its queue grows.
  chapter: beyond-the-bound
  position: 440
  expects: { violated: [done-once, recovery], answered: 22, views: 0 }
  point:
    control: "attempts:1..3"
    at_ms: 5005
    sentence: >
      The server is at full speed again, but retries triple its load. So every attempt times out,
      and the retries go on: a metastable failure.
    proof: >
      scenario("cast.servers") == 1 and healed(time_ms <= at_ms) and near(count(sent(kind = request,
      time_ms > 4000, time_ms <= 5000)) / 20, 3, 0.1) and not response(time_ms > 2000) and
      violated(recovery)
    violation: true

protocol: service
cast: { servers: 1, clients: 1 }
latency: { model: constant, ms: 10 }
workload: { requests: 160, arrivals: even, rate_per_s: 20, work_ms: 25 }
settings: { timeout_ms: 200, attempts: 3 }
script:
  - { at_ms: 1000, until_ms: 2000, do: weaken, node: 1, per_mille: 100 }
