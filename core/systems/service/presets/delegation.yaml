preset:
  title: >
    Delegation: two servers need one provider
  description: >
    The servers delegate part of each request to an external provider, which crashes. A second
    provider costs a timeout on each call, and a fallback gives only a default response.
  watch: Add a second provider or a fallback, and see what each costs.
  chapter: crashes
  position: 40
  expects: { violated: [no-single-point], answered: 11, views: 0 }
  point:
    control: providers
    then: "providers:2"

protocol: service
cast: { servers: 2, providers: 1 }
latency: { model: constant, ms: 30 }
workload: { requests: 10, arrivals: even, rate_per_s: 8, work_ms: 50 }
settings: { demo: delegation, timeout_ms: 2000, call_timeout_ms: 300, provider_ms: 50, breaker: 0 }
script:
  - { at_ms: 1500, do: crash, node: 3 }
