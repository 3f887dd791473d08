preset:
  title: >
    Election restriction: the last term decides
  description: >
    The logs of servers 0 and 1 end in term 10, and that of server 2 in term 9. Server 2 times out
    first, but the election restriction denies it every vote: its log is less up to date. Server 0
    wins term 12 and replicates the missing entry.
  watch: Server 2 gets no vote in term 11, and receives the entry of term 10 after 500 ms.
  chapter: crashes
  position: 220
  expects: { violated: [], answered: 1 }
  point:
    control: broken
    at_ms: 115
    sentence: >
      Server 2 lacks the entry of term 10, so the others deny it their votes. Only a candidate with
      an up-to-date log can become leader.
    proof: >
      scenario("settings.logs.0.1") == 10 and rule(name = stand, node = 2, time_ms <= at_ms) and
      count(rule(name = worse-log, time_ms <= at_ms)) == servers - 1 and not elected(node = 2)
    messages: vote

protocol: raft
nodes: 3
until_ms: 2000
latency: { model: constant, ms: 10 }
workload: { requests: 0 }
settings: { election_min_ms: 100000, election_max_ms: 100000, logs: [[9, 10], [9, 10], [9]] }
script:
  - { at_ms: 100, do: time-out, node: 2 }
  - { at_ms: 500, do: time-out, node: 0 }
  - { at_ms: 1000, do: request }
