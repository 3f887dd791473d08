preset:
  title: Late heartbeats look like a crash
  description: >
    One node sends a heartbeat every 100 ms, and the network begins to hold them up. The monitor
    hears the same silence as after a crash, and suspects a live node. A longer timeout avoids the
    mistake.
  watch: The heartbeats that are still on their way when the timeout expires.
  chapter: timing
  position: 30
  counterpart: heartbeats-stop
  expects: { violated: [accuracy], answered: 0 }
  point:
    control: timeout_ms
    view: spacetime

protocol: detector
nodes: 2
names: [Monitor, Sender]
until_ms: 900
latency: { model: constant, ms: 40 }
settings: { central: true }
script:
  - { at_ms: 260, do: slow, from: 1, extra_ms: 320 }
