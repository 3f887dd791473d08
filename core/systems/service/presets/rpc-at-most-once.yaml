preset:
  title: >
    RPC: a duplicate table filters the retry
  description: >
    The reply to add(10) is lost, so the client retries. The server finds the call in its duplicate
    table and only replies again, which gives at-most-once semantics.
  watch: Two requests arrive, but only one is executed.
  chapter: omissions
  position: 560
  counterpart: rpc-at-least-once
  expects: { violated: [], answered: 1, views: 0 }
  point:
    control: duplicate_table
    at_ms: 195
    sentence: >
      The server finds the retry in its duplicate table and only resends the reply. So add(10) is
      executed at most once.
    proof: >
      lost(kind = answer) and retries == 1 and rule(name = resend-reply, time_ms <= at_ms) and
      count(rule(name = worked)) == 1 and report("servers.0.state.balance") == 10

protocol: service
cast: { balancers: 0, servers: 1, clients: 1 }
latency: { model: constant, ms: 30 }
workload: { requests: 1, work_ms: 20 }
settings: { procedure: add, timeout_ms: 150, attempts: 3, duplicate_table: memory }
script:
  - { do: cut, from: 0, to: 1, kinds: [answer], until_ms: 80 }
