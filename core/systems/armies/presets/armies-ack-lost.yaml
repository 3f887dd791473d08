preset:
  title: The first acknowledgement is lost
  description: >
    An omission failure ends the exchange before its last message. Both generals stay in camp: they
    agree, but nobody attacks.
  watch: Each general still awaits a message at dawn.
  chapter: omissions
  position: 30
  expects: { violated: [] }
  point:
    control: none
    view: spacetime

protocol: armies
latency: { model: constant, ms: 40 }
settings: { dawn_ms: 450 }
script:
  - { do: cut, kinds: [ack] }
