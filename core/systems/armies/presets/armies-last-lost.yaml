preset:
  title: A general attacks alone
  description: >
    An omission failure takes the last acknowledgement. Its sender sees the same as if it had
    arrived, so he attacks, while the other general still waits for it.
  watch: With one more acknowledgement, the other general attacks alone.
  chapter: beyond-the-bound
  position: 20
  counterpart: armies-all-arrive
  expects: { violated: [agreement] }
  point:
    control: acks
    view: spacetime

protocol: armies
latency: { model: constant, ms: 40 }
settings: { dawn_ms: 450 }
script:
  - { do: cut, kinds: [last-ack] }
