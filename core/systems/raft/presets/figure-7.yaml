preset:
  title: >
    Figure 7: repairing inconsistent logs
  description: >
    After many crashes, seven servers have inconsistent logs: some lack entries, others hold
    uncommitted ones. Server 0 is elected in term 8. Whenever the AppendEntries consistency check
    fails, it decrements that follower's nextIndex and retries.
  watch: >
    How often each follower rejects AppendEntries. Servers 3 and 4 keep their extra entries until
    the leader appends index 11.
  chapter: crashes
  position: 230
  expects: { violated: [], answered: 1 }
  point:
    control: by_term
    at_ms: 255
    sentence: >
      The leader steps back one entry per rejection until the logs match, and overwrites the rest.
      Server 5 is repaired, server 6 not yet.
    proof: >
      count(rule(name = gap, node = 6)) == 7 and first(rule(name = gap, node = 6)).sequence == 10
      and last(rule(name = gap, node = 6)).sequence == 4 and rule(name = overwrite, node = 6,
      sequence = 4) and rule(name = overwrite, node = 5, time_ms <= at_ms) and not rule(name =
      overwrite, node = 6, time_ms <= at_ms)
    chart: logs

protocol: raft
nodes: 7
until_ms: 3000
latency: { model: constant, ms: 10 }
workload: { requests: 0 }
settings:
  election_min_ms: 100000
  election_max_ms: 100000
  no_op: false
  logs: [1114455666, 111445566, 1114, 11144556666, 111445566677, 1114444, 11122233333]
script:
  - { at_ms: 100, do: time-out, node: 0 }
  - { at_ms: 1000, do: request }
