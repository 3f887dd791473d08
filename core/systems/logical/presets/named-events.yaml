preset:
  title: Lamport timestamps and vector clocks of six events
  description: >
    The diagram of Coulouris et al.: events a to f, and messages m1 and m2. The Lamport timestamps
    are 1, 2, 3, 4, 1 and 5, and f has the vector clock (2, 2, 2). Events b and e are concurrent
    events, although e has the lower Lamport timestamp.
  watch: >
    The vector clocks of b and e: neither is less than the other.
  chapter: normal
  position: 30
  expects: { violated: [], answered: 0 }
  point:
    control: none
    at_ms: 65
    sentence: >
      Event e has a lower Lamport timestamp than b, yet did not happen before it. Only their vector
      clocks show that they are concurrent.
    proof: >
      report("nodes.2.state.events.0.name") == "e" and report("nodes.0.state.events.1.name") == "b"
      and report("nodes.2.state.events.0.lamport") < report("nodes.0.state.events.1.lamport") and
      report("nodes.2.state.events.0.vector.2") > report("nodes.0.state.events.1.vector.2") and
      report("nodes.2.state.events.0.vector.0") < report("nodes.0.state.events.1.vector.0")
    view: spacetime

protocol: logical
nodes: 3
until_ms: 100
settings: { events: 0 }
script:
  - { at_ms: 5, do: event, node: 0, name: a }
  - { at_ms: 10, do: event, node: 2, name: e }
  - at_ms: 20
    do: event
    node: 0
    name: b
    to: 1
    message_name: m1
    arrives_ms: 35
    received_as: c
  - at_ms: 50
    do: event
    node: 1
    name: d
    to: 2
    message_name: m2
    arrives_ms: 65
    received_as: f
