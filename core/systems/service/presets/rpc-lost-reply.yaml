preset:
  title: >
    RPC: the reply is lost
  description: >
    The server executes the remote procedure call add(10), but its reply is lost. The client sees
    the same timeout as after a lost request.
  watch: The call fails, although the balance is 10.
  chapter: omissions
  position: 520
  expects: { violated: [], answered: 0, views: 0 }
  point:
    control: "attempts:1..3"
    at_ms: 150
    sentence: The call is executed, but its reply is lost. The client cannot tell whether it ran.
    proof: >
      lost(kind = answer) and count(rule(name = worked)) == 1 and report("servers.0.state.balance")
      == 10 and failure(time_ms <= at_ms) and not delivered(to = 1)
    view: spacetime
    twin: rpc-lost-request

protocol: service
cast: { balancers: 0, servers: 1, clients: 1 }
latency: { model: constant, ms: 30 }
workload: { requests: 1, work_ms: 20 }
settings: { procedure: add, timeout_ms: 150 }
script:
  - { do: cut, from: 0, to: 1, kinds: [answer], until_ms: 80 }
