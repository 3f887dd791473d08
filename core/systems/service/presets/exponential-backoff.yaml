preset:
  title: Exponential backoff ends the retry storm
  description: >
    The servers slow down for 2 s, and clients still make up to 4 attempts, but with exponential
    backoff: they wait 2 s before the first retry, then 4 s, then 8 s. The late responses arrive
    meanwhile, so no retry is sent.
  watch: No retry adds to the load, and the queues drain once the servers have recovered.
  chapter: timing
  position: 200
  counterpart: retry-storm
  expects: { violated: [], answered: { min: 3600, max: 4000 }, views: 0 }
  point:
    control: "backoff_ms:0..2000"
    at_ms: 12000
    sentence: >
      After a timeout, clients back off for 2 s. The slowdown ends meanwhile, and each late response
      arrives before its retry is due.
    proof: >
      scenario("settings.backoff_ms") == 2000 and response(latency_ms > 100) and
      max(response.latency_ms) < 100 + 2000 and retries == 0 and failed == 0
    chart: rates

protocol: service
cast: { clients: 8 }
latency: { model: constant, ms: 1 }
workload: { requests: 500, arrivals: poisson, rate_per_s: 200 }
settings: { timeout_ms: 100, attempts: 4, backoff_ms: 2000 }
script:
  - { at_ms: 2000, until_ms: 4000, do: weaken, node: 1, per_mille: 20 }
  - { at_ms: 2000, until_ms: 4000, do: weaken, node: 2, per_mille: 20 }
  - { at_ms: 2000, until_ms: 4000, do: weaken, node: 3, per_mille: 20 }
  - { at_ms: 2000, until_ms: 4000, do: weaken, node: 4, per_mille: 20 }
