preset:
  title: An eventually perfect failure detector
  description: >
    Network jitter (variation in delay) makes some heartbeats miss the 110 ms timeout. Each false
    positive adds 10 ms to the timeout, until it is long enough. The detector is eventually perfect:
    from some time on, it suspects exactly the crashed nodes.
  watch: False positives at first, and none later.
  chapter: timing
  position: 80
  expects: { violated: [accuracy], answered: 0 }
  point:
    control: adapt_ms
    at_ms: 15000
    sentence: >
      Each false positive lengthens the timeout, until it exceeds the jitter. Then the mistakes
      stop: the detector is eventually perfect.
    proof: >
      scenario("settings.mode") == "adaptive" and mistakes > 10 and last(suspected).time_ms < at_ms
      / 2 and holds(eventual-accuracy)
    chart: when

protocol: detector
until_ms: 30000
settings: { mode: adaptive, timeout_ms: 110, adapt_ms: 10 }
