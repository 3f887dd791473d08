preset:
  title: The pacemaker replaces a dead leader
  description: >
    The first leader has crashed. The others time out, tell each other so, and send their high QCs
    to the next leader.
  watch: View 5 begins at 1020 ms, and the client has its result at 1110 ms.
  chapter: crashes
  position: 70
  counterpart: hotstuff-never-four
  expects: { violated: [], answered: 1, views: 9, drops: [crashed] }
  point:
    control: view_timeout_ms
    at_ms: 1025
    sentence: >
      The leader has crashed, and a quorum has timed out. To take over, replica 1 needs only their
      highest certificates, one message from each.
    proof: >
      fault(name = crash) and count(rule(name = time-out, time_ms <= at_ms)) == 3 and
      count(sent(kind = new-view, to = 1, time_ms <= at_ms)) == 2 and first(sent(kind =
      proposal)).from == 1 and all_answered

protocol: hotstuff
latency: { model: constant, ms: 10 }
workload: { requests: 1 }
script:
  - { do: crash, node: 0 }
