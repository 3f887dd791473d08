preset:
  title: An invalid NEW-VIEW is rejected
  description: >
    The primary crashes, and its successor is Byzantine: its NEW-VIEW omits prepared requests. The
    backups recompute the list from the VIEW-CHANGE certificates, reject the NEW-VIEW and move to
    view 2.
  watch: Every honest replica rejects the NEW-VIEW.
  chapter: byzantine
  position: 430
  expects: { violated: [], answered: 5, views: 2, drops: [crashed] }
  point:
    control: none
    at_ms: 2812
    sentence: >
      Replica 1's NEW-VIEW omits prepared requests. It must include the VIEW-CHANGEs, so every
      honest backup sees the lie, and rejects it.
    proof: >
      scenario("script.0.behaviour") == "lying-new-view" and sent(kind = new-view, from = 1, time_ms
      <= at_ms) and delivered(kind = new-view, from = 1, lie = true) and distinct(rule(name =
      reject-view, round = 1).node) == servers - byzantine - down and not entered(round = 1, node >
      1)
    messages: new-view

nodes: 7
script:
  - { do: corrupt, node: 1, behaviour: lying-new-view }
  - { at_ms: 700, do: crash, node: 0 }
