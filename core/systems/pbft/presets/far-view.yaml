preset:
  title: A VIEW-CHANGE 1000 views ahead
  description: >
    A Byzantine backup repeatedly demands a view 1000 ahead. One replica cannot force a view change.
    It takes f + 1, at least one of them honest, and the others then join the smallest of their
    views.
  watch: VIEW-CHANGEs for views that no replica enters.
  chapter: byzantine
  position: 400
  expects: { violated: [], answered: 5, views: 0 }
  point:
    control: broken
    at_ms: 518
    sentence: >
      Replica 3 asks for view 1001. A high number carries no weight: it takes f + 1 = 2 replicas to
      move the others, so they stay in view 0.
    proof: >
      byzantine == 1 and floor((servers - 1) / 3) + 1 == 2 and sent(kind = view-change, from = 3,
      round = 1001, time_ms <= at_ms) and not gave_up(node < 3) and not entered(round > 0)
    messages: view-change

script:
  - { do: corrupt, node: 3, behaviour: false-view-change, ahead: 1000 }
