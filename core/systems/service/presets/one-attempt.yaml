preset:
  title: No retries, no retry storm
  description: >
    The servers slow down for 2 s, but clients make no retries, so there is no retry storm. The
    backlog drains, and 2 s later the service has recovered.
  watch: Requests time out while the queues are long, and none afterwards.
  chapter: timing
  position: 190
  counterpart: retry-storm
  expects: { violated: [], answered: { min: 2800, max: 3600 }, views: 0 }
  point:
    control: "attempts:1..4"
    at_ms: 12000
    sentence: >
      Without retries, timeouts add no load. After the slowdown, spare capacity drains the backlog,
      and goodput is back within 2 s.
    proof: >
      retries == 0 and failed > 0 and last(failure).time_ms - last(healed).time_ms < 2000 and
      holds(recovery)
    chart: rates

protocol: service
cast: { clients: 8 }
latency: { model: constant, ms: 1 }
workload: { requests: 500, arrivals: poisson, rate_per_s: 200 }
settings: { timeout_ms: 100, attempts: 1 }
script:
  - { at_ms: 2000, until_ms: 4000, do: weaken, node: 1, per_mille: 20 }
  - { at_ms: 2000, until_ms: 4000, do: weaken, node: 2, per_mille: 20 }
  - { at_ms: 2000, until_ms: 4000, do: weaken, node: 3, per_mille: 20 }
  - { at_ms: 2000, until_ms: 4000, do: weaken, node: 4, per_mille: 20 }
