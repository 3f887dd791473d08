preset:
  title: Performance attack by a slow primary
  description: >
    A Byzantine primary delays each PRE-PREPARE by 300 ms, too little to trigger a timeout. This
    performance attack violates neither safety nor liveness, but slows every request.
  watch: Response times rise sharply, and the view never changes.
  chapter: byzantine
  position: 360
  expects: { violated: [], answered: 5, views: 0 }
  point:
    control: view_timeout_ms
    at_ms: 530
    sentence: >
      The primary delays each proposal by 300 ms, too little for any timeout. So every request is
      slow, yet nobody replaces the traitor.
    proof: >
      byzantine == 1 and min(delivered(kind = pre-prepare).latency_ms) > 300 and
      min(response.latency_ms) > 400 and not gave_up and not rule(name = ask-all)
    view: spacetime

script:
  - { do: corrupt, node: 0, behaviour: slow-primary, delay_ms: 300 }
