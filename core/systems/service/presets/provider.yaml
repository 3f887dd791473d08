preset:
  title: >
    Delegation: your provider fails
  description: >
    Your server delegates part of each request to a provider, which crashes. A second provider costs
    a timeout on each call, and a fallback gives only a default response.
  watch: Add a second provider or a fallback, and see what each costs.
  chapter: crashes
  position: 30
  expects: { violated: [no-single-point], answered: 8, views: 0 }
  point:
    control: providers
    then: "providers:2"

protocol: service
cast: { balancers: 0, servers: 1, providers: 1 }
latency: { model: constant, ms: 30 }
workload: { requests: 6, arrivals: even, rate_per_s: 5, work_ms: 50 }
settings: { demo: provider, timeout_ms: 2000, call_timeout_ms: 300, provider_ms: 50, breaker: 0 }
script:
  - { at_ms: 1700, do: crash, node: 1 }
