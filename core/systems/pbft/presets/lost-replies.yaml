preset:
  title: At-most-once execution of a retried request
  description: >
    All replies are lost, so the client sends its request again after a timeout. The replicas
    recognize the duplicate and resend the stored reply.
  watch: The retry is answered at once, and only one request is executed.
  chapter: omissions
  position: 180
  expects: { violated: [], answered: 1, views: 0 }
  point:
    control: client_timeout_ms
    at_ms: 1097
    sentence: >
      All replies were lost, so the client sends m1 again. The replicas resend their stored reply,
      and do not execute m1 twice.
    proof: >
      count(lost(kind = reply)) == servers and rule(name = ask-all, time_ms <= at_ms) and
      count(rule(name = resend-reply, time_ms <= at_ms)) == servers and count(executed) == servers
      and holds(exactly-once) and all_answered
    view: spacetime

workload: { requests: 1 }
script:
  - { until_ms: 400, do: omit, kinds: [reply] }
