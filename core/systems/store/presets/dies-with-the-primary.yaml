preset:
  title: Asynchronous replication loses writes
  description: >
    A primary-backup store with asynchronous replication: the primary acknowledges writes at once
    and replicates them every 300 ms. It crashes and a backup takes over. Acknowledged writes that
    were not yet replicated are lost.
  watch: Acknowledged writes that the new primary never received.
  chapter: beyond-the-bound
  position: 210
  counterpart: outlives-the-primary
  expects:
    violated: [kept]
    answered: { min: 30, max: 59 }
    views: { min: 1, max: 4 }
    drops: [crashed]
  point:
    control: ack
    at_ms: 1640
    sentence: >
      Replica 0 acknowledged writes before it replicated them, and then crashed. The new primary,
      replica 1, lacks them: they are lost.
    proof: >
      scenario("settings.ack") == "one" and crashes_of(0, 0) == 1 and rule(name = take-over, node =
      1, time_ms < at_ms) and response(time_ms > 1000, time_ms < 1150) and not rule(name = store,
      node = 1, time_ms > 950, time_ms < 1600) and violated(kept)
    violation: true
    chart: copies

protocol: store
clients: 3
settings: { mode: primary, ack: one, ship_ms: 300, failover: timeout, timeout_ms: 400 }
workload: { requests: 20, gap_ms: 10, keys: 1000, reads_per_mille: 0 }
script:
  - { at_ms: 1150, do: crash, node: 0 }
