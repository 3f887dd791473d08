preset:
  title: >
    RPC: a retry is executed twice
  description: >
    The reply to add(10) is lost, so the client retries. With at-least-once semantics, the server
    executes every request that arrives.
  watch: One call has two executions, and the balance is 20.
  chapter: omissions
  position: 540
  counterpart: rpc-at-most-once
  expects: { violated: [done-once], answered: 1, views: 0 }
  point:
    control: duplicate_table
    at_ms: 215
    sentence: >
      The reply was lost, so the client retried. With at-least-once semantics, add(10) runs twice,
      and the balance is 20.
    proof: >
      lost(kind = answer) and retries == 1 and scenario("settings.duplicate_table") == "none" and
      count(rule(name = worked, time_ms <= at_ms)) == 2 and report("servers.0.state.balance") == 2 *
      10 and violated
    violation: true

protocol: service
cast: { balancers: 0, servers: 1, clients: 1 }
latency: { model: constant, ms: 30 }
workload: { requests: 1, work_ms: 20 }
settings: { procedure: add, timeout_ms: 150, attempts: 3 }
script:
  - { do: cut, from: 0, to: 1, kinds: [answer], until_ms: 80 }
