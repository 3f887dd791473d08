preset:
  title: Spurious VIEW-CHANGE messages
  description: >
    A Byzantine backup demands a view change every 400 ms although the primary works. A replica
    joins only when f + 1 others ask, so the view stays the same.
  watch: VIEW-CHANGE messages that no other replica joins.
  chapter: byzantine
  position: 390
  expects: { violated: [], answered: 5, views: 0 }
  point:
    control: broken
    at_ms: 418
    sentence: >
      Replica 3 calls for a new primary without cause. Others join only if f + 1 = 2 replicas ask,
      so one traitor cannot change the view.
    proof: >
      byzantine == 1 and floor((servers - 1) / 3) + 1 == 2 and sent(kind = view-change, from = 3,
      round = 1, time_ms <= at_ms) and not gave_up(node < 3) and not entered(round > 0) and
      all_answered
    messages: view-change

script:
  - { do: corrupt, node: 3, behaviour: false-view-change, every_ms: 400 }
