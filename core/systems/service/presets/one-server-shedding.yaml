preset:
  title: Load shedding at one server
  description: >
    A server slows down for 1 s. It queues one request and rejects the rest, so no backlog builds
    up.
  watch: Goodput recovers soon after the server does.
  chapter: timing
  position: 450
  expects: { violated: [done-once], answered: 142, views: 0 }
  point:
    control: "queue:1..20"
    at_ms: 1675
    sentence: >
      Load shedding: the slow server queues one request and rejects the rest. No backlog builds up,
      so failures end with the slowdown.
    proof: >
      scenario("settings.queue") == 1 and rule(name = busy, time_ms <= at_ms) and
      first(healed).time_ms > at_ms and last(failure).time_ms < first(healed).time_ms + 50

protocol: service
cast: { servers: 1, clients: 1 }
latency: { model: constant, ms: 10 }
workload: { requests: 160, arrivals: even, rate_per_s: 20, work_ms: 25 }
settings: { timeout_ms: 200, attempts: 3, queue: 1 }
script:
  - { at_ms: 1000, until_ms: 2000, do: weaken, node: 1, per_mille: 100 }
