preset:
  title: >
    RPC: the request is lost
  description: >
    A client makes the remote procedure call add(10), and the request is lost. The client times out
    and gives up.
  watch: The call fails, and the balance stays 0.
  chapter: omissions
  position: 510
  expects: { violated: [], answered: 0, views: 0 }
  point:
    control: "attempts:1..3"
    at_ms: 150
    sentence: The request is lost, so the call is never executed. The client just gets no reply.
    proof: >
      lost(kind = request) and count(rule(name = worked)) == 0 and failure(time_ms <= at_ms) and not
      delivered(to = 1)
    view: spacetime

protocol: service
cast: { balancers: 0, servers: 1, clients: 1 }
latency: { model: constant, ms: 30 }
workload: { requests: 1, work_ms: 20 }
settings: { procedure: add, timeout_ms: 150 }
script:
  - { do: cut, from: 1, to: 0, kinds: [request], until_ms: 80 }
