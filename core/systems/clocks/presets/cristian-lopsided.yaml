preset:
  title: Cristian's algorithm with asymmetric delay
  description: >
    The request takes 10 ms and the reply 50 ms. Cristian's algorithm assumes RTT/2 = 30 ms, so the
    clock ends up 20 ms behind. A node measures only the round trip, so it cannot detect asymmetric
    delay.
  watch: The nodes agree with each other, but all are 20 ms behind the time server.
  chapter: timing
  position: 40
  expects: { violated: [], answered: 0 }
  point:
    control: slow.extra_ms
    at_ms: 62
    sentence: >
      The request takes 10 ms and the reply 50 ms, but a node assumes 30 ms each. So every clock
      ends up 20 ms behind, and cannot notice.
    proof: >
      max(delivered(kind = ask).latency_ms) == 10 and min(delivered(kind = time).latency_ms) == 50
      and (10 + 50) / 2 == 30 and count(clock_set(time_ms <= at_ms)) == 4 and
      max(clock_set.error_ms) == -20 and error_ms == 20
    view: spacetime

protocol: clocks
until_ms: 3000
latency: { model: constant, ms: 10 }
script:
  - { do: slow, from: 0, extra_ms: 40 }
