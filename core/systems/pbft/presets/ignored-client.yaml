preset:
  title: >
    Censorship: the primary ignores a client
  description: >
    A Byzantine primary serves one client and censors the other. That client broadcasts its request,
    and the backups forward it and start a timer for it. The timer expires however busy the primary
    is, and a view change follows.
  watch: Requests of one client executed while the other waits, and then view 1.
  chapter: byzantine
  position: 410
  expects: { violated: [], answered: 12, views: 1 }
  point:
    control: view_timeout_ms
    at_ms: 1545
    sentence: >
      The primary serves client 4, but ignores client 5. The backups time that request on its own,
      so they vote out even a busy primary.
    proof: >
      byzantine == 1 and count(response(node = 4, time_ms <= at_ms)) >= 5 and not response(node = 5,
      time_ms <= at_ms) and rule(name = ask-all, node = 5, time_ms <= at_ms) and count(rule(name =
      suspect, time_ms <= at_ms)) >= 2 and executed(node = 0, time_ms > 1400, time_ms <= at_ms) and
      first(response(node = 5)).time_ms > first(entered(round = 1)).time_ms
    messages: view-change

clients: 2
workload: { requests: 6, gap_ms: 100 }
script:
  - { do: corrupt, node: 0, behaviour: ignored-client, client: 5 }
