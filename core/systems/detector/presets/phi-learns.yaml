preset:
  title: The phi accrual failure detector
  description: >
    A phi accrual detector estimates the mean and jitter of heartbeat inter-arrival times. With
    threshold 8, it suspects a node once a gap that long has a probability of 1 in 100 million. It
    detects this crash in under 200 ms, with no hand-tuned timeout.
  watch: How soon the crash is detected.
  chapter: timing
  position: 90
  expects: { violated: [], answered: 0 }
  point:
    control: phi
    at_ms: 10079
    sentence: >
      Phi accrual has learned that heartbeats are regular, so even a short gap is improbable. It
      detects the crash of node 3 within 80 ms.
    proof: >
      scenario("settings.mode") == "phi" and count(suspected(peer = 3, time_ms <= at_ms)) == 3 and
      last(suspected).time_ms - first(fault(name = crash)).time_ms < 80 and mistakes == 0

protocol: detector
until_ms: 12000
latency: { model: uniform, min_ms: 20, max_ms: 25 }
settings: { mode: phi, timeout_ms: 1000 }
script:
  - { at_ms: 10000, do: crash, node: 3 }
