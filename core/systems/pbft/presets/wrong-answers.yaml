preset:
  title: A Byzantine replica sends wrong replies
  description: >
    A Byzantine replica replies to every request with a wrong result. The client accepts a result
    only with f + 1 matching replies, so at least one is from an honest replica.
  watch: One wrong reply to every request, which the client ignores.
  chapter: byzantine
  position: 470
  expects: { violated: [], answered: 5, views: 0 }
  point:
    control: broken
    at_ms: 177
    sentence: >
      Replica 2 replies with a wrong result. The client waits for f + 1 = 2 matching replies, so one
      traitor cannot fool it.
    proof: >
      byzantine == 1 and sent(kind = reply, from = 2, time_ms <= at_ms) and delivered(kind = reply,
      from = 2, lie = true) and scenario("script.0.behaviour") == "corrupt-reply" and
      min(response.replies) == byzantine + 1 and min(response.replies) == 2 and holds(answer)
    messages: reply

script:
  - { do: corrupt, node: 2, behaviour: corrupt-reply }
