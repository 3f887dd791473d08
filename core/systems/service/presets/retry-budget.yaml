preset:
  title: A retry budget of 10 %
  description: >
    The servers slow down for 2 s, and clients may make up to 4 attempts. A retry budget limits
    retries to 10 % of requests, so 200 requests per second cause at most 220 attempts on average.
  watch: Few retries, and the queues drain.
  chapter: timing
  position: 220
  expects: { violated: [done-once], answered: { min: 2600, max: 3700 }, views: 0 }
  point:
    control: "budget_per_mille:0..100"
    at_ms: 12000
    sentence: >
      A retry budget of 10 % caps the extra load. So after the slowdown the backlog drains, and
      goodput returns.
    proof: >
      scenario("settings.budget_per_mille") == 100 and scenario("cast.servers") == 4 and retries > 0
      and retries <= 0.1 * asked and last(failure).time_ms < 7000 and holds(recovery)
    chart: rates

protocol: service
cast: { clients: 8 }
latency: { model: constant, ms: 1 }
workload: { requests: 500, arrivals: poisson, rate_per_s: 200 }
settings: { timeout_ms: 100, attempts: 4, budget_per_mille: 100 }
script:
  - { at_ms: 2000, until_ms: 4000, do: weaken, node: 1, per_mille: 20 }
  - { at_ms: 2000, until_ms: 4000, do: weaken, node: 2, per_mille: 20 }
  - { at_ms: 2000, until_ms: 4000, do: weaken, node: 3, per_mille: 20 }
  - { at_ms: 2000, until_ms: 4000, do: weaken, node: 4, per_mille: 20 }
