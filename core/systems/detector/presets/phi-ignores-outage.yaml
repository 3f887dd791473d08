preset:
  title: Phi accrual ignores an outage
  description: >
    A node falls silent for 30 s, recovers, and later crashes. Like Akka's, this phi accrual
    detector leaves the gap of the outage out of its history, and detects the crash after 1.5 s.
    With the gap in the history, the detection time is 32 s.
  watch: After the outage, phi rises as fast as before it.
  chapter: timing
  position: 110
  expects: { violated: [], answered: 0 }
  point:
    control: skip_outages
    at_ms: 79000
    sentence: >
      Node 0 suspects node 1 during a 30 s outage, but keeps that gap out of its history. So it
      detects the crash at 60 s just as fast.
    proof: >
      scenario("settings.skip_outages") and first(healed).time_ms - first(fault(name =
      silence)).time_ms == 30000 and near(first(suspected(peer = 1)).time_ms - first(fault(name =
      silence)).time_ms, 1500, 50) and near(last(suspected(peer = 1)).time_ms - first(fault(name =
      crash)).time_ms, 1500, 50) and near(first(fault(name = crash)).time_ms, 60000, 500) and
      last(suspected(node = 0, peer = 1)).time_ms <= at_ms
    chart: when

protocol: detector
nodes: 2
until_ms: 120000
latency: { model: constant, ms: 10 }
settings: { mode: phi, beat_ms: 1000, timeout_ms: 3000, min_sigma_ms: 100, skip_outages: true }
script:
  - { at_ms: 20050, do: silence, node: 1, until_ms: 50050 }
  - { at_ms: 60050, do: crash, node: 1 }
