preset:
  title: Quorums without linearizability
  description: >
    A write in progress has reached one of three replicas. One read includes that replica and
    returns the new value. A later read hears from the other two and returns the old one. This
    violates linearizability, although R + W > N.
  watch: A later read that returns the older value.
  chapter: timing
  position: 80
  counterpart: written-back
  expects: { violated: [atomic], answered: 5, views: 0 }
  point:
    control: write_back
    at_ms: 560
    sentence: >
      An unfinished write has reached only replica 0. Client 4 read the new value there, but client
      5 later reads the old one: not linearizable.
    proof: >
      count(rule(name = store, time_ms > 400, time_ms <= at_ms)) == 1 and rule(name = store, node =
      0, time_ms > 400) and response(node = 4, time_ms < 540, result = "0000000300000002") and
      response(node = 5, time_ms = at_ms, result = "0000000300000001") and violated(atomic)
    violation: true
    nodes: [0, 1, 2, 4, 5]

protocol: store
clients: 3
latency: { model: constant, ms: 10 }
workload: { requests: 0 }
script:
  - { at_ms: 0, do: request, client: 3, read: false }
  - { at_ms: 300, do: slow, from: 3, to: 1, kinds: [write], extra_ms: 400 }
  - { at_ms: 300, do: slow, from: 3, to: 2, kinds: [write], extra_ms: 400 }
  - { at_ms: 300, do: slow, from: 2, to: 4, kinds: [value], extra_ms: 50 }
  - { at_ms: 300, do: slow, from: 0, to: 5, kinds: [value], extra_ms: 50 }
  - { at_ms: 400, do: request, client: 3, read: false }
  - { at_ms: 460, do: request, client: 4, read: true }
  - { at_ms: 540, do: request, client: 5, read: true }
  - { at_ms: 620, do: request, client: 4, read: true }
