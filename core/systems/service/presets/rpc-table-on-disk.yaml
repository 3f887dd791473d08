preset:
  title: >
    RPC: a duplicate table on disk
  description: >
    The server writes the balance and the entry of its duplicate table to stable storage in one
    step. It recognizes the retry even after a restart.
  watch: The table survives the crash, and the balance stays 10.
  chapter: crashes
  position: 580
  counterpart: rpc-table-lost
  expects: { violated: [], answered: 1, views: 0 }
  point:
    control: duplicate_table
    at_ms: 195
    sentence: >
      The duplicate table is on disk, so it survives the crash. The server recognizes the retry, and
      the balance stays 10.
    proof: >
      lost(kind = answer) and retries == 1 and scenario("settings.duplicate_table") == "disk" and
      crashes == 1 and rule(name = resend-reply, time_ms > first(fault(name = restart)).time_ms,
      time_ms <= at_ms) and report("servers.0.state.balance") == 10

protocol: service
cast: { balancers: 0, servers: 1, clients: 1 }
latency: { model: constant, ms: 30 }
workload: { requests: 1, work_ms: 20 }
settings: { procedure: add, timeout_ms: 150, attempts: 3, duplicate_table: disk }
script:
  - { do: cut, from: 0, to: 1, kinds: [answer], until_ms: 80 }
  - { at_ms: 90, do: crash, node: 0 }
  - { at_ms: 130, do: restart, node: 0 }
