preset:
  title: Why the COMMIT phase is needed
  description: >
    Only replica 3 has prepared a request when the view changes, and the new view omits it. That is
    safe, because replica 3 has not executed it. The COMMIT phase waits until a quorum is prepared,
    and every view change intersects that quorum.
  watch: Replica 3 is prepared in view 0, and executes what all execute in view 1.
  chapter: partitions
  position: 310
  counterpart: without-commit
  expects: { violated: [], answered: 2, views: { min: 1 } }
  point:
    control: n
    view: votes

clients: 2
latency: { model: constant, ms: 20 }
workload: { requests: 1, gap_ms: 0 }
settings: { view_timeout_ms: 500, client_timeout_ms: 200 }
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
