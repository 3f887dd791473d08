preset:
  title: Synchronous replication survives failover
  description: >
    With synchronous replication, the primary acknowledges a write only once a majority stores it.
    It crashes, and the new primary first collects the state of a majority. No acknowledged write is
    lost, but each takes one more round trip.
  watch: The new primary collects the other replicas' state.
  chapter: crashes
  position: 220
  counterpart: dies-with-the-primary
  expects:
    violated: []
    answered: { min: 30, max: 59 }
    views: { min: 1, max: 4 }
    drops: [crashed]
  point:
    control: ack
    at_ms: 1690
    sentence: >
      A majority stores each acknowledged write. Replica 1 collects the state of a majority before
      it takes over, so none is lost.
    proof: >
      scenario("settings.ack") == "majority" and rule(name = take-over, node = 1, time_ms < at_ms)
      and delivered(kind = state, to = 1, time_ms > at_ms) and holds(kept)
    nodes: [0, 1, 2]
    messages: state

protocol: store
clients: 3
settings: { mode: primary, ack: majority, failover: timeout, timeout_ms: 400 }
workload: { requests: 20, gap_ms: 10, keys: 1000, reads_per_mille: 0 }
script:
  - { at_ms: 1150, do: crash, node: 0 }
