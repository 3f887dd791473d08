preset:
  title: One outlier slows phi accrual down
  description: >
    A node falls silent for 3 s, recovers, and later crashes. That one outlier inflates the variance
    that the phi accrual detector estimates, so the detection time is more than ten times as long.
  watch: The crash is detected only after more than 1 s.
  chapter: timing
  position: 100
  expects: { violated: [], answered: 0 }
  point:
    control: skip_outages
    at_ms: 13700
    sentence: >
      The silence of node 3 at 5 s teaches phi accrual that long gaps are normal. So its crash at 12
      s goes unnoticed for almost 2 s.
    proof: >
      scenario("settings.mode") == "phi" and first(fault(name = silence)).time_ms == 5000 and
      first(suspected(peer = 3)).time_ms < 5100 and first(fault(name = crash)).time_ms == 12000 and
      count(trusted(peer = 3, time_ms > 8000)) == 3 and near(first(suspected(time_ms >
      8000)).time_ms - 12000, 2000, 200) and first(suspected(time_ms > 8000)).time_ms > at_ms and
      last(suspected(peer = 3)).time_ms < 14000

protocol: detector
until_ms: 16000
latency: { model: uniform, min_ms: 20, max_ms: 25 }
settings: { mode: phi, timeout_ms: 1000 }
script:
  - { at_ms: 5000, do: silence, node: 3, until_ms: 8000 }
  - { at_ms: 12000, do: crash, node: 3 }
