preset:
  title: A timeout detects a crash
  description: >
    One node sends a heartbeat every 100 ms, and then crashes. The monitor hears nothing for the
    length of its timeout, and suspects it. A shorter timeout detects the crash sooner.
  watch: The last heartbeat, the silence after it, and the suspicion.
  chapter: crashes
  position: 20
  counterpart: heartbeats-late
  expects: { violated: [], answered: 0 }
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
  - { at_ms: 260, do: crash, node: 1 }
