preset:
  title: Two payments, and the primary votes for both
  description: >
    Two payments spend the same coin, and a Byzantine primary proposes one to each backup. Two
    quorums of two among three replicas share only that primary, so both pass.
  watch: Each honest replica executes a different payment first.
  chapter: beyond-the-bound
  position: 510
  expects: { violated: [agreement, prepared-uniqueness], answered: 2, views: 0 }
  point:
    control: "quorum:2..3"
    at_ms: 160
    sentence: >
      Two quorums of 2 among 3 share only the traitor. It votes for both payments, so both pass.
    proof: >
      servers == 3 and byzantine == 1 and asked == 2 and first(reached(name = prepared)).votes == 2
      and violated(agreement).time_ms <= at_ms and report("replicas.1.executed.0.value") !=
      report("replicas.2.executed.0.value")
    violation: true
    view: votes
    twin: stays-silent

nodes: 3
quorum: 2
clients: 2
until_ms: 5000
request_names: [pay A, pay B]
latency: { model: constant, ms: 40 }
workload: { requests: 1 }
script:
  - { do: corrupt, node: 0, behaviour: two-faced, split_clients: true }
