preset:
  title: Slewing keeps a clock monotonic
  description: >
    A clock is 300 ms ahead. With slewing it never steps back: it runs 0.05 % (500 ppm) slower until
    it is on time. Correcting 300 ms takes 10 minutes. Real NTP would step an offset above 125 ms.
  watch: The clock stays ahead, and its offset shrinks slowly.
  chapter: timing
  position: 110
  counterpart: step-back
  expects: { violated: [], answered: 0 }
  point:
    control: slew
    at_ms: 60000
    sentence: >
      Node 1 was 300 ms ahead. Slewing slows its clock instead of stepping it back, so after a
      minute it is still 271 ms ahead.
    proof: >
      scenario("script.0.offset_ms") == 300 and rule(name = slew, node = 1) and holds(monotonic) and
      round(report("nodes.0.state.offset_ms")) == 271 and at_ms == 60000
    chart: offsets

protocol: clocks
until_ms: 60000
latency: { model: constant, ms: 20 }
script:
  - { at_ms: 1500, do: set-clock, node: 1, offset_ms: 300 }
