preset:
  title: The sequencer crashes
  description: >
    The sequencer crashes after it has numbered the first message. It is a single point of failure:
    no later message is ever delivered. Replacing it safely requires consensus.
  watch: No node delivers 2.1.
  chapter: crashes
  position: 100
  counterpart: broadcast-sequencer
  expects: { violated: [validity], answered: 0 }
  point:
    control: algorithm
    at_ms: 20
    sentence: >
      The sequencer crashed before it could number node 2's message, so nobody ever delivers that.
      It is a single point of failure.
    proof: >
      lost(kind = submit, from = 2, to = 0, reason = crashed, time_ms <= at_ms) and count(rule(name
      = sequence)) == 1 and not reached(name = delivered, sequence = 2000001) and violated(validity)
    violation: true
    view: spacetime

protocol: broadcast
latency: { model: constant, ms: 10 }
settings: { algorithm: sequencer, messages: 0 }
script:
  - { at_ms: 0, do: broadcast, node: 1 }
  - { at_ms: 2, do: broadcast, node: 2 }
  - { at_ms: 11, do: crash, node: 0 }
