preset:
  title: >
    A long timeout: slow detection
  description: >
    The network loses 10 % of messages. With a 2 s timeout there are no false positives, but the
    detection time grows to about 2 s.
  watch: For 2 s, the other nodes still trust a crashed node.
  chapter: timing
  position: 60
  counterpart: too-nervous
  expects: { violated: [], answered: 0 }
  point:
    control: timeout_ms
    at_ms: 16500
    sentence: >
      A 2 s timeout outlasts lost heartbeats, so there is no false positive. The price: 1.5 s after
      its crash, node 3 is still trusted.
    proof: >
      scenario("settings.timeout_ms") == 2000 and lost(kind = beat, time_ms < 15000) and mistakes ==
      0 and at_ms - first(fault(name = crash)).time_ms == 1500 and first(suspected(peer =
      3)).time_ms > at_ms

protocol: detector
until_ms: 18000
settings: { timeout_ms: 2000 }
script:
  - { do: omit, per_mille: 100 }
  - { at_ms: 15000, do: crash, node: 3 }
