preset:
  title: Without the COMMIT phase
  description: >
    A broken variant: replicas execute a request as soon as it is prepared. Only replica 3 prepares
    and executes one, and the view change misses it. The others reuse its sequence number, which
    violates agreement with no Byzantine replica.
  watch: Replica 3 executes one request in view 0, the others another one in view 1.
  chapter: beyond-the-bound
  position: 590
  counterpart: with-commit
  expects: { violated: [agreement], answered: { min: 1, max: 2 }, views: { min: 1 } }
  point:
    control: n
    view: votes

clients: 2
latency: { model: constant, ms: 20 }
workload: { requests: 1, gap_ms: 0 }
settings: { without_commit: true, view_timeout_ms: 500, client_timeout_ms: 200 }
script:
  - { at_ms: 0, until_ms: 500, do: cut, kinds: [pre-prepare], from: 0, to: 1 }
  - { at_ms: 0, until_ms: 1200, do: cut, kinds: [request], from: 4, to: 1 }
  - { at_ms: 0, until_ms: 1200, do: cut, kinds: [request], from: 5, to: 0 }
  - { at_ms: 0, until_ms: 1200, do: cut, kinds: [relay], to: 0 }
  - { at_ms: 0, until_ms: 500, do: cut, kinds: [prepare], to: 0 }
  - { at_ms: 0, until_ms: 500, do: cut, kinds: [prepare], to: 1 }
  - { at_ms: 0, until_ms: 500, do: cut, kinds: [prepare], from: 3, to: 2 }
  - { at_ms: 0, until_ms: 1200, do: cut, kinds: [view-change], from: 3, to: 1 }
  - { at_ms: 0, until_ms: 1200, do: cut, kinds: [state-request] }
until_ms: 20000
