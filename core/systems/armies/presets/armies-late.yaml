preset:
  title: A late messenger is as bad as a lost one
  description: >
    Nothing is lost, but a timing failure holds the last acknowledgement up until after dawn. Its
    sender attacks alone.
  watch: The messenger who is still on his way at dawn.
  chapter: timing
  counterpart: armies-all-arrive
  expects: { violated: [agreement] }
  point:
    control: dawn_ms
    at_ms: 450
    sentence: >
      At dawn the last messenger is still on his way. General 0 cannot tell late from lost and stays,
      while general 1 attacks.
    proof: >
      not lost and delivered(kind = last-ack, from = 1, to = 0, time_ms > at_ms) and
      reached(name = attacks, node = 1, time_ms = at_ms) and violated(agreement)
    violation: true
    view: spacetime

protocol: armies
latency: { model: constant, ms: 40 }
settings: { dawn_ms: 450 }
script:
  - { at_ms: 100, do: slow, from: 1, extra_ms: 350 }
