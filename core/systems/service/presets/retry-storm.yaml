preset:
  title: >
    Retry storm: a metastable failure
  description: >
    Four servers can handle 400 requests per second, and 200 arrive. They slow down for 2 s, so
    clients time out and make up to 4 attempts, without exponential backoff or jitter. This retry
    storm of 800 attempts per second sustains the overload after its cause is gone: a metastable
    failure.
  watch: From 4 s on the servers are back at full speed, yet requests still time out.
  chapter: beyond-the-bound
  position: 180
  counterpart: one-attempt
  expects: { violated: [done-once, recovery], answered: { min: 300, max: 1200 }, views: 0 }
  point:
    control: "attempts:1..4"
    at_ms: 12000
    sentence: >
      The slowdown ended at 4 s, but retries sustain the overload. The servers work flat out on
      abandoned requests, and goodput stays at zero.
    proof: >
      last(healed).time_ms == 4000 and retries > 2 * asked and not response(time_ms > 4000) and
      count(rule(name = worked, time_ms > 4000, time_ms <= at_ms)) > 0.99 * 0.4 * (at_ms - 4000) and
      violated(recovery)
    violation: true
    chart: rates

protocol: service
cast: { clients: 8 }
latency: { model: constant, ms: 1 }
workload: { requests: 500, arrivals: poisson, rate_per_s: 200 }
settings: { timeout_ms: 100, attempts: 4 }
script:
  - { at_ms: 2000, until_ms: 4000, do: weaken, node: 1, per_mille: 20 }
  - { at_ms: 2000, until_ms: 4000, do: weaken, node: 2, per_mille: 20 }
  - { at_ms: 2000, until_ms: 4000, do: weaken, node: 3, per_mille: 20 }
  - { at_ms: 2000, until_ms: 4000, do: weaken, node: 4, per_mille: 20 }
