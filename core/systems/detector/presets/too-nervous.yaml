preset:
  title: >
    A short timeout: false positives
  description: >
    The network loses 10 % of messages. With a 150 ms timeout, one lost heartbeat causes a false
    positive: a live node is suspected. In return, a real crash is detected quickly.
  watch: Live nodes are suspected again and again.
  chapter: timing
  position: 50
  counterpart: too-patient
  expects: { violated: [accuracy], answered: 0 }
  point:
    control: timeout_ms
    at_ms: 18000
    sentence: >
      With a 150 ms timeout, one lost heartbeat is enough for a false positive. The real crash is
      detected fast, but live nodes are suspected 162 times.
    proof: >
      scenario("settings.timeout_ms") == 150 and scenario("settings.beat_ms") == 100 and lost(kind =
      beat) and mistakes == 162 and detection_mean_ms < 150
    violation: true
    chart: when

protocol: detector
until_ms: 18000
settings: { timeout_ms: 150 }
script:
  - { do: omit, per_mille: 100 }
  - { at_ms: 15000, do: crash, node: 3 }
