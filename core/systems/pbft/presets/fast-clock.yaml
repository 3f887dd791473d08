preset:
  title: >
    Clock drift: ten times too fast
  description: >
    Clock drift makes one backup's timers expire ten times too early: a timing failure. It
    repeatedly asks for a view change, but f replicas alone cannot force one.
  watch: One replica asks for a view change; the other three stay in their view.
  chapter: timing
  position: 230
  expects: { violated: [], answered: 5 }
  point:
    control: "view_timeout_ms:200..2000"
    at_ms: 724
    sentence: >
      Replica 3's clock runs fast, so it times out early and suspects a healthy primary. Nobody
      joins it, and the view stays.
    proof: >
      fault(name = drift, node = 3) and rule(name = suspect, node = 3, time_ms <= at_ms) and not
      gave_up(node < 3) and not entered(round > 0) and all_answered
    messages: view-change

script:
  - { do: drift, node: 3, ppm: 9000000 }
