preset:
  title: The retry budget of one client
  description: >
    A server slows down for 1 s. The client may retry only one request in ten, so a few requests
    fail and the queue drains.
  watch: Goodput recovers soon after the server does.
  chapter: timing
  position: 460
  expects: { violated: [done-once], answered: 127, views: 0 }
  point:
    control: "budget_per_mille:0..100"
    at_ms: 6000
    sentence: >
      The client may retry only one request in ten. Some requests fail, but the server can drain its
      queue, and goodput returns.
    proof: >
      scenario("cast.servers") == 1 and scenario("settings.budget_per_mille") == 100 and retries > 0
      and retries <= asked / 10 and last(failure).time_ms < 3000 and holds(recovery)
    chart: rates

protocol: service
cast: { servers: 1, clients: 1 }
latency: { model: constant, ms: 10 }
workload: { requests: 160, arrivals: even, rate_per_s: 20, work_ms: 25 }
settings: { timeout_ms: 200, attempts: 3, budget_per_mille: 100 }
script:
  - { at_ms: 1000, until_ms: 2000, do: weaken, node: 1, per_mille: 100 }
