preset:
  title: Phi accrual with an acceptable pause
  description: >
    Node 1 misses two heartbeats, as in a garbage collection pause. Like Akka's, this phi accrual
    detector accepts a pause of 3 s, so there is no false positive. The price is detection time: the
    crash of node 2 is detected after 4.5 s instead of 1.5 s.
  watch: Phi stays low during the pause, and rises late after the crash.
  chapter: timing
  position: 120
  expects: { violated: [], answered: 0 }
  point:
    control: pause_ms
    at_ms: 16000
    sentence: >
      Phi accrual accepts a pause of 3 s, so a short silence raises no suspicion. The price: node 2
      has crashed, and is still trusted.
    proof: >
      scenario("settings.pause_ms") == 3000 and fault(name = silence) and not suspected(peer = 1)
      and near(first(suspected(peer = 2)).time_ms - first(fault(name = crash)).time_ms, 4500, 50)
      and first(suspected).time_ms > at_ms and first(fault(name = crash)).time_ms < at_ms

protocol: detector
nodes: 3
until_ms: 20000
latency: { model: constant, ms: 10 }
settings: { mode: phi, beat_ms: 1000, timeout_ms: 3000, min_sigma_ms: 100, pause_ms: 3000 }
script:
  - { at_ms: 5050, do: silence, node: 1, until_ms: 7050 }
  - { at_ms: 12050, do: crash, node: 2 }
