preset:
  title: Receive buffer overflow
  description: >
    The primary needs 8 ms per message, and its receive buffer holds four. Messages that arrive at a
    full buffer are dropped: a receive omission. The other three replicas still form a quorum.
  watch: Bursts of votes overflow the buffer; in the pauses it empties.
  chapter: omissions
  position: 150
  expects: { violated: [], answered: 24, drops: [receive-buffer-overflow] }
  point:
    control: "clients:1..4"
    at_ms: 166
    sentence: >
      A burst of votes fills the primary's receive buffer, and further ones are dropped. It falls
      behind, but a quorum forms without it.
    proof: >
      lost(reason = receive-buffer-overflow, to = 0, kind = prepare, time_ms <= at_ms) and
      lost(reason = receive-buffer-overflow, to = 0, kind = commit, time_ms <= at_ms) and
      count(executed(node > 0, sequence = 4, time_ms < 250)) == 3 and not executed(node = 0,
      sequence = 3, time_ms < 500)
    nodes: [0]

clients: 4
workload: { requests: 6, gap_ms: 50 }
script:
  - do: omit
    node: 0
    direction: receive
    cause: receive-buffer-overflow
    capacity: 4
    service_ms: 8
