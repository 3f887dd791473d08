preset:
  title: Stepping a clock back violates monotonicity
  description: >
    A clock is 300 ms ahead and is stepped back at once. This violates monotonicity: the same times
    occur twice, so a later event can get an earlier timestamp.
  watch: One clock jumps backwards.
  chapter: timing
  position: 100
  counterpart: slowed-down
  expects: { violated: [monotonic], answered: 0 }
  point:
    control: slew
    at_ms: 2040
    sentence: >
      Node 1 was 300 ms ahead, and has stepped its clock back. The same times now occur twice, so a
      later event can get an earlier timestamp.
    proof: >
      scenario("script.0.offset_ms") == 300 and clock_set(node = 1, time_ms = at_ms, error_ms = 0)
      and violated(monotonic)
    violation: true

protocol: clocks
until_ms: 3000
latency: { model: constant, ms: 20 }
settings: { slew: false }
script:
  - { at_ms: 1500, do: set-clock, node: 1, offset_ms: 300 }
