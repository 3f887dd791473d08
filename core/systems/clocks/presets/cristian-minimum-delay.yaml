preset:
  title: Cristian's algorithm with a minimum delay
  description: >
    The round-trip times are 22, 25 and 20 ms, and every message is known to take at least 8 ms.
    Cristian's algorithm still sets the clock to 10:54:28.352, but the error bound shrinks from ±10
    ms to RTT/2 − 8 ms = ±2 ms.
  watch: The time is the same as without a minimum delay, and the error bound is smaller.
  chapter: timing
  position: 60
  expects: { violated: [], answered: 0 }
  point:
    control: min_delay_ms
    at_ms: 67
    sentence: >
      Each message takes at least 8 ms, so the reply of a 20 ms round trip took 8 to 12 ms. The
      error bound shrinks to 2 ms.
    proof: >
      report("nodes.0.state.round_trip_ms") == 20 and 20 - scenario("settings.min_delay_ms") == 12
      and report("nodes.0.state.error_bound_ms") == 2
    view: spacetime

protocol: clocks
cast: { servers: 1, nodes: 1 }
until_ms: 500
latency: { model: constant, ms: 10 }
settings: { round_trips: "22, 25, 20", min_delay_ms: 8, time_of_day: "10:54:28.285" }
