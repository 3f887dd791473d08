preset:
  title: >
    Cristian's algorithm: the best of three round trips
  description: >
    An exercise from Coulouris et al.: a node measures round-trip times of 22, 25 and 20 ms. The
    fastest reply carries the timestamp 10:54:28.342. By Cristian's algorithm, the node sets its
    clock to 10:54:28.352, with an error bound of ±10 ms.
  watch: After the third reply, the card shows the new time and its error bound.
  chapter: timing
  position: 50
  expects: { violated: [], answered: 0 }
  point:
    control: min_delay_ms
    at_ms: 67
    sentence: >
      The node uses its shortest round trip, 20 ms, and adds half of it to the timestamp. However
      that trip was split, the error is at most 10 ms.
    proof: >
      messages(ask) == 3 and report("nodes.0.state.round_trip_ms") == 20 and
      report("nodes.0.state.error_bound_ms") == 10 and clock_set(time_ms = at_ms)
    view: spacetime

protocol: clocks
cast: { servers: 1, nodes: 1 }
until_ms: 500
latency: { model: constant, ms: 10 }
settings: { round_trips: "22, 25, 20", time_of_day: "10:54:28.285" }
