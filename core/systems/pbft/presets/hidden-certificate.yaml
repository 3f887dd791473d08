preset:
  title: A prepared certificate is hidden
  description: >
    Replica 1 misses the PRE-PREPARE. The primary crashes, and a Byzantine backup omits its prepared
    certificate from its VIEW-CHANGE. A committed request is prepared at two honest replicas, so at
    least one of any three VIEW-CHANGEs carries it.
  watch: The NEW-VIEW carries over sequence number 1, which only one of its VIEW-CHANGEs mentions.
  chapter: byzantine
  position: 440
  expects: { violated: [], answered: 2, views: 1, drops: [crashed] }
  point:
    control: none
    at_ms: 1967
    sentence: >
      Three replicas prepared m1. One has crashed, and Byzantine replica 3 hides its certificate.
      But honest replica 2 reports its own, so m1 keeps number 1.
    proof: >
      scenario("script.0.behaviour") == "hiding-view-change" and count(reached(name = prepared,
      round = 0)) == 3 and not reached(name = prepared, node = 1, round = 0) and fault(name = crash,
      node = 0, time_ms < at_ms) and delivered(kind = view-change, from = 3, to = 1, lie = true) and
      delivered(kind = view-change, from = 2, to = 1, lie = false) and rule(name = propose, round =
      1).sequence == 2 and holds(agreement)
    nodes: [1, 2, 3]
    messages: view-change

latency: { model: constant, ms: 10 }
workload: { requests: 2, gap_ms: 400 }
script:
  - { do: corrupt, node: 3, behaviour: hiding-view-change }
  - { do: cut, from: 0, to: 1, kinds: [pre-prepare] }
  - { at_ms: 200, do: crash, node: 0 }
