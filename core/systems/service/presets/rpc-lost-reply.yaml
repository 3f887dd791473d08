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
    view: spacetime
    twin: rpc-lost-request

protocol: service
cast: { balancers: 0, servers: 1, clients: 1 }
latency: { model: constant, ms: 30 }
workload: { requests: 1, work_ms: 20 }
settings: { procedure: add, timeout_ms: 150 }
script:
  - { do: cut, from: 0, to: 1, kinds: [answer], until_ms: 80 }
