preset:
  title: Leadership transfer
  description: >
    Before it is shut down, server 0 starts a leadership transfer to server 3. Once the log of
    server 3 is up to date, server 0 sends it TimeoutNow, and server 3 starts an election at once.
    No server has to wait for an election timeout.
  watch: How briefly the cluster is without a leader.
  chapter: normal
  position: 210
  expects: { violated: [], answered: 15, drops: [crashed] }
  point:
    control: none
    at_ms: 2025
    sentence: >
      The leader sends TimeoutNow to server 3, whose log is up to date. It will start an election at
      once, so nobody waits for a timeout.
    proof: >
      sent(kind = timeout-now, to = 3, time_ms <= at_ms) and first(delivered(kind =
      timeout-now)).time_ms == first(rule(name = stand, node = 3)).time_ms and elected(node = 3,
      time_ms < at_ms + 100) and not rule(name = worse-log)
    nodes: [0, 3]
    messages: timeout-now

protocol: raft
workload: { requests: 15, gap_ms: 200 }
settings: { timeouts_ms: [400, 600, 800, 1000, 1200] }
script:
  - { at_ms: 2000, do: hand-over, to: 3 }
  - { at_ms: 2500, do: crash, node: 0 }
