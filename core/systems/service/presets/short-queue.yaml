preset:
  title: Load shedding with a bounded queue
  description: >
    The servers slow down for 2 s, and clients make up to 4 attempts. Each server queues at most 8
    requests and rejects the rest. This load shedding keeps the backlog small enough to clear within
    the timeout.
  watch: Rejections while the servers are slow, and responses right afterwards.
  chapter: timing
  position: 210
  expects: { violated: [done-once], answered: { min: 3000, max: 4000 }, views: 0 }
  point:
    control: "queue:1..40"
    at_ms: 12000
    sentence: >
      While the servers are slow, their bounded queues reject the excess. Little backlog builds up,
      so goodput returns as soon as they recover.
    proof: >
      scenario("settings.queue") == 8 and count(rule(name = busy)) > 1000 and last(failure).time_ms
      <= last(healed).time_ms and response(time_ms > 4000, time_ms < 4200)
    chart: rates

protocol: service
cast: { clients: 8 }
latency: { model: constant, ms: 1 }
workload: { requests: 500, arrivals: poisson, rate_per_s: 200 }
settings: { timeout_ms: 100, attempts: 4, queue: 8 }
script:
  - { at_ms: 2000, until_ms: 4000, do: weaken, node: 1, per_mille: 20 }
  - { at_ms: 2000, until_ms: 4000, do: weaken, node: 2, per_mille: 20 }
  - { at_ms: 2000, until_ms: 4000, do: weaken, node: 3, per_mille: 20 }
  - { at_ms: 2000, until_ms: 4000, do: weaken, node: 4, per_mille: 20 }
