preset:
  title: >
    Majority quorums: R + W > N
  description: >
    With N = 3 replicas and R = W = 2, R + W > N: every read quorum overlaps every write quorum. One
    replica crashes, and all operations still succeed.
  watch: Reads stay up to date although one replica is down.
  chapter: crashes
  position: 20
  counterpart: one-copy-is-enough
  expects: { violated: [], answered: 36, views: 0, drops: [crashed] }
  point:
    control: r
    at_ms: 1275
    sentence: >
      Replica 2 is down, but the other two are still a majority. Any two majorities overlap, so
      every read sees the last write.
    proof: >
      scenario("script.0.node") == 2 and fault(name = crash, time_ms < at_ms) and all_answered and
      min(response.replies) == 2 and holds(fresh) and response(read = true, time_ms > 1000, time_ms
      <= at_ms)
    nodes: [0, 1, 2, 4]

protocol: store
clients: 3
workload: { requests: 12, gap_ms: 50 }
script:
  - { at_ms: 1000, do: crash, node: 2 }
