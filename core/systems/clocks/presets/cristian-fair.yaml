preset:
  title: Cristian's algorithm with symmetric delay
  description: >
    In Cristian's algorithm, a node sets its clock to the server's timestamp plus half the
    round-trip time (RTT). Request and reply each take 30 ms here, so the estimate is exact.
  watch: Clocks start up to 500 ms behind, and are on time after one reply.
  chapter: timing
  position: 30
  expects: { violated: [], answered: 0 }
  point:
    control: delay-one-direction
    at_ms: 62
    sentence: >
      Each node adds half the round trip to the server's timestamp. Request and reply take equally
      long here, so the result is exact.
    proof: >
      min(delivered.latency_ms) == max(delivered.latency_ms) and count(clock_set(time_ms <= at_ms,
      error_ms = 0)) == 4 and messages(ask) > 0
    view: spacetime

protocol: clocks
until_ms: 3000
latency: { model: constant, ms: 30 }
