preset:
  title: A multicast arrives out of causal order
  description: >
    Node 0 multicasts m1: one event, with one vector clock for both recipients. Node 1 receives it
    and multicasts m2, which reaches node 2 first. The vector clocks show that the sending of m1
    happened before that of m2, so causal broadcast would hold m2 back.
  watch: Node 2 receives m2 in event d, and only then m1 in event f.
  chapter: normal
  position: 40
  expects: { violated: [], answered: 0 }
  point:
    control: none
    at_ms: 70
    sentence: >
      Node 2 receives the message of c before that of a, although a happened before c. Vector clocks
      reveal such a reordering, but do not prevent it.
    proof: >
      report("nodes.0.state.events.0.name") == "a" and report("nodes.1.state.events.1.name") == "c"
      and first(delivered(from = 0, to = 1)).time_ms < first(sent(from = 1)).time_ms and
      first(delivered(from = 1, to = 2)).time_ms < first(delivered(from = 0, to = 2)).time_ms and
      delivered(from = 0, to = 2, time_ms <= at_ms) and holds(vector-exact)
    view: spacetime

protocol: logical
nodes: 3
until_ms: 100
settings: { events: 0 }
script:
  - at_ms: 5
    do: event
    node: 0
    name: a
    recipients: [1, 2]
    message_name: m1
    arrives_ms: [20, 70]
    received_as: "b, f"
  - at_ms: 32
    do: event
    node: 1
    name: c
    recipients: [2, 0]
    message_name: m2
    arrives_ms: [46, 56]
    received_as: "d, e"
