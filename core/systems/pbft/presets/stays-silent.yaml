preset:
  title: One payment, and a backup stays silent
  description: >
    One of three replicas is Byzantine, and sends nothing. The other two make a quorum of two, so
    the payment goes through. A quorum of three would need the silent replica's vote.
  watch: The two honest replicas decide without the third.
  chapter: beyond-the-bound
  position: 520
  expects: { violated: [], answered: 1, views: 0 }
  point:
    control: "quorum:2..3"
    at_ms: 160
    sentence: >
      A traitor may stay silent, so the honest replicas must be a quorum on their own. Here their 2
      votes suffice, and the payment passes.
    proof: >
      scenario("script.0.behaviour") == "silent" and not delivered(from = 2) and servers - byzantine
      == 2 and first(reached(name = prepared)).votes == 2 and response(time_ms <= at_ms)
    view: votes

nodes: 3
quorum: 2
until_ms: 5000
request_names: [pay A]
latency: { model: constant, ms: 40 }
workload: { requests: 1 }
script:
  - { do: corrupt, node: 2, behaviour: silent }
