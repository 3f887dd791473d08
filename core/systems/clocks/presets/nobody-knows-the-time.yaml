preset:
  title: The Berkeley algorithm
  description: >
    No node has an accurate clock. In the Berkeley algorithm, a coordinator polls all clocks,
    averages them and sends each node its adjustment. This is internal synchronization: the clocks
    agree with each other, not with true time.
  watch: The clocks converge on their average.
  chapter: timing
  position: 80
  expects: { violated: [monotonic], answered: 0 }
  point:
    control: mode
    at_ms: 1000
    sentence: >
      The Berkeley algorithm moves all clocks to their average. They now agree with each other, but
      are all 325 ms behind true time.
    proof: >
      scenario("settings.mode") == "berkeley" and count(clock_set(time_ms <= at_ms)) == 5 and
      apart_ms == 0 and round(first(clock_set).error_ms) == -325
    chart: offsets

protocol: clocks
until_ms: 5000
latency: { model: constant, ms: 20 }
settings: { mode: berkeley, slew: false }
