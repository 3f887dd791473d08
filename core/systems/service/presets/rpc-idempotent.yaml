preset:
  title: >
    RPC: an idempotent procedure
  description: >
    The reply to set(10) is lost, so the client retries. The server does the work twice, but the
    procedure is idempotent.
  watch: The second execution leaves the balance at 10.
  chapter: omissions
  position: 550
  expects: { violated: [done-once], answered: 1, views: 0 }
  point:
    control: procedure
    at_ms: 215
    sentence: >
      The retry executes set(10) a second time, but the balance stays 10. An idempotent procedure is
      safe to retry.
    proof: >
      lost(kind = answer) and retries == 1 and scenario("settings.procedure") == "set" and
      count(rule(name = worked, time_ms <= at_ms)) == 2 and report("servers.0.state.balance") == 10

protocol: service
cast: { balancers: 0, servers: 1, clients: 1 }
latency: { model: constant, ms: 30 }
workload: { requests: 1, work_ms: 20 }
settings: { procedure: set, timeout_ms: 150, attempts: 3 }
script:
  - { do: cut, from: 0, to: 1, kinds: [answer], until_ms: 80 }
