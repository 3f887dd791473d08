preset:
  title: >
    RPC: a crash erases the duplicate table
  description: >
    The reply to add(10) is lost, and the server restarts before the retry arrives. Its balance was
    on disk, but its duplicate table was in memory.
  watch: The table is empty after the crash, and the balance rises to 20.
  chapter: crashes
  position: 570
  counterpart: rpc-table-on-disk
  expects: { violated: [done-once], answered: 1, views: 0 }
  point:
    control: duplicate_table
    at_ms: 215
    sentence: >
      The crash erased the duplicate table, but not the balance. The retry looks like a new call, so
      add(10) runs twice.
    proof: >
      lost(kind = answer) and retries == 1 and scenario("settings.duplicate_table") == "memory" and
      crashes == 1 and not rule(name = resend-reply) and count(rule(name = worked, time_ms <=
      at_ms)) == 2 and report("servers.0.state.balance") == 2 * 10 and violated
    violation: true

protocol: service
cast: { balancers: 0, servers: 1, clients: 1 }
latency: { model: constant, ms: 30 }
workload: { requests: 1, work_ms: 20 }
settings: { procedure: add, timeout_ms: 150, attempts: 3, duplicate_table: memory }
script:
  - { do: cut, from: 0, to: 1, kinds: [answer], until_ms: 80 }
  - { at_ms: 90, do: crash, node: 0 }
  - { at_ms: 130, do: restart, node: 0 }
