preset:
  title: >
    ReadIndex: linearizable reads
  description: >
    The same partition, with ReadIndex: a leader serves a read only after a majority confirms its
    leadership. Server 0 reaches no majority, so its client waits until the partition heals and then
    reads the new value.
  watch: The round of heartbeats between a read request and its reply.
  chapter: partitions
  position: 110
  expects: { violated: [], answered: 4, drops: [partition] }
  point:
    control: reads
    at_ms: 4558
    sentence: >
      With ReadIndex, server 0 must hear from a majority before it answers a read. Cut off, it
      cannot, so it returns no stale value.
    proof: >
      rule(name = confirm, node = 0, time_ms > 4500, time_ms <= at_ms) and lost(from = 0, reason =
      partition, time_ms > at_ms) and not sent(kind = reply, from = 0, time_ms > 4500) and
      holds(linearizable)
    nodes: [0, 6]

protocol: raft
clients: 2
settings: { timeouts_ms: [400, 600, 800, 1000, 1200], reads: index }
workload: { requests: 0 }
script:
  - { at_ms: 600, do: request, client: 5, read: false }
  - { at_ms: 800, do: request, client: 6, read: true }
  - { at_ms: 1000, until_ms: 5000, do: partition, groups: [[0, 6], [1, 2, 3, 4, 5]] }
  - { at_ms: 2500, do: request, client: 5, read: false }
  - { at_ms: 4500, do: request, client: 6, read: true }
