preset:
  title: >
    RPC: the server crashes
  description: >
    The server crashes while it works on a remote procedure call. The client sees the same timeout
    as after a lost message.
  watch: The request arrives, but the balance stays 0.
  chapter: crashes
  position: 530
  expects: { violated: [], answered: 0, views: 0 }
  point:
    control: "attempts:1..3"
    at_ms: 150
    sentence: >
      The request arrives, but the server crashes before it finishes. No reply reaches the client,
      just as if a message were lost.
    proof: >
      first(delivered(kind = request)).time_ms < first(fault(name = crash)).time_ms and
      count(rule(name = worked)) == 0 and failure(time_ms <= at_ms) and not delivered(to = 1)
    view: spacetime

protocol: service
cast: { balancers: 0, servers: 1, clients: 1 }
latency: { model: constant, ms: 30 }
workload: { requests: 1, work_ms: 20 }
settings: { procedure: add, timeout_ms: 150 }
script:
  - { at_ms: 40, do: crash, node: 0 }
  - { at_ms: 130, do: restart, node: 0 }
