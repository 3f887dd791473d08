preset:
  title: Stale read from a deposed leader
  description: >
    Here leaders serve reads from their local state. A partition isolates the leader, server 0, with
    one client. The others elect a new leader, which commits a write. Server 0 still returns the old
    value: this stale read violates linearizability.
  watch: The read at 4500 ms returns a value that was overwritten a second earlier.
  chapter: beyond-the-bound
  position: 100
  counterpart: do-i-still-lead
  expects: { violated: [linearizable], answered: 4, drops: [partition] }
  point:
    control: reads
    at_ms: 4560
    sentence: >
      Server 0 does not know that server 1 has replaced it and committed a write. It answers a read
      from its own state: a stale value.
    proof: >
      not rule(name = newer-term, node = 0, time_ms <= at_ms) and elected(node = 1, round = 2) and
      response(read = false, time_ms > 2500, time_ms < 4500) and sent(kind = reply, from = 0,
      time_ms > 4500, time_ms <= at_ms) and violated(linearizable)
    violation: true
    nodes: [0, 1, 6]
    messages: reply

protocol: raft
clients: 2
settings: { timeouts_ms: [400, 600, 800, 1000, 1200], reads: local }
workload: { requests: 0 }
script:
  - { at_ms: 600, do: request, client: 5, read: false }
  - { at_ms: 800, do: request, client: 6, read: true }
  - { at_ms: 1000, until_ms: 5000, do: partition, groups: [[0, 6], [1, 2, 3, 4, 5]] }
  - { at_ms: 2500, do: request, client: 5, read: false }
  - { at_ms: 4500, do: request, client: 6, read: true }
