preset:
  title: Happened-before and vector clocks
  description: >
    Three nodes, five messages, 15 events. A vector clock captures the happened-before relation
    exactly: of 105 pairs, 70 are ordered and 35 are concurrent events. Select an event in the event
    log to see its causal past and future.
  watch: >
    The thick lines in the space-time diagram: the causal past of the selected event.
  chapter: normal
  position: 10
  expects: { violated: [], answered: 0 }
  point:
    control: latency
    view: spacetime

protocol: logical
nodes: 3
until_ms: 100
latency: { model: constant, ms: 10 }
settings: { events: 0 }
script:
  - { at_ms: 0, do: event, node: 0 }
  - { at_ms: 2, do: event, node: 2 }
  - { at_ms: 5, do: event, node: 0, to: 1 }
  - { at_ms: 8, do: event, node: 1 }
  - { at_ms: 12, do: event, node: 2, to: 0 }
  - { at_ms: 20, do: event, node: 1, to: 2 }
  - { at_ms: 25, do: event, node: 0 }
  - { at_ms: 40, do: event, node: 0, to: 2 }
  - { at_ms: 41, do: event, node: 2, to: 1 }
  - { at_ms: 60, do: event, node: 1 }
