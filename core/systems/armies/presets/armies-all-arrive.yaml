preset:
  title: Two generals attack together
  description: >
    The two generals' problem: one sends the order to attack, and each message is acknowledged,
    except the last. Every messenger arrives, and both attack.
  watch: Nothing confirms the last acknowledgement.
  chapter: normal
  position: 10
  counterpart: armies-last-lost
  expects: { violated: [] }
  point:
    control: acks
    view: spacetime
    twin: armies-last-lost

protocol: armies
latency: { model: constant, ms: 40 }
settings: { dawn_ms: 450 }
