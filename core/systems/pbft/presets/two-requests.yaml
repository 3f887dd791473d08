preset:
  title: A Byzantine client reuses a timestamp
  description: >
    A Byzantine client signs two different requests with one timestamp and sends each to half of the
    replicas. The primary orders the one that it received. Execution is at most once per timestamp,
    so all replicas execute that one and drop the other.
  watch: Backups forward the client's second request, but execute the first.
  chapter: byzantine
  position: 480
  expects: { violated: [], answered: 2, views: 0 }
  point:
    control: none
    at_ms: 22
    sentence: >
      The client sends two different requests with one timestamp. Replicas execute only one per
      timestamp: the one that the primary orders.
    proof: >
      scenario("script.0.behaviour") == "two-requests" and delivered(kind = request, sequence = 1,
      lie = true) and count(executed) == servers * asked and report("replicas.1.executed.0.value")
      == "c4#1" and report("replicas.0.executed.0.value") == report("replicas.3.executed.0.value")
      and holds(exactly-once) and holds(agreement)
    messages: request

workload: { requests: 2, gap_ms: 100 }
script:
  - { do: corrupt, node: 4, behaviour: two-requests }
