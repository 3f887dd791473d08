preset:
  title: >
    Berkeley: a fault-tolerant average
  description: >
    One clock is set 5 s ahead. The Berkeley algorithm takes a fault-tolerant average: it uses only
    clocks within 1 s of each other, so the outlier is ignored.
  watch: Four clocks agree, and the outlier is corrected.
  chapter: timing
  position: 90
  expects: { violated: [monotonic], answered: 0 }
  point:
    control: gamma_ms
    at_ms: 511
    sentence: >
      The clock of node 4 is about 5 s ahead of the rest. The average leaves this outlier out, so it
      cannot drag the other clocks along.
    proof: >
      scenario("script.0.node") == 4 and scenario("script.0.offset_ms") == 5000 and
      max(clock_set.error_ms) < -300 and apart_ms == 0
    nodes: [0, 4]
    messages: adjust

protocol: clocks
until_ms: 5000
latency: { model: constant, ms: 20 }
settings: { mode: berkeley, gamma_ms: 1000, slew: false }
script:
  - { do: set-clock, node: 4, offset_ms: 5000 }
