# `docs/guides/costs.md` has the sources of its parameters, and the run at full size.
preset:
  title: 128 replicas at 25 Mbit/s
  description: >
    An experiment by Berger, Ben Toumia and Reiser (2024): one leader sends each block of 400
    operations, with its quorum certificate, to 127 replicas. To keep the run small, one request
    stands for 400 operations.
  watch: >
    The leader's uplink needs 0.75 s for a block of 400, which allows about 530 operations a second.
    Turn on signature aggregation in the settings, and it needs 0.53 s.
  chapter: normal
  position: 60
  expects: { violated: [], answered: 8, views: 12 }
  point:
    control: aggregate_signatures
    at_ms: 1500
    sentence: >
      The leader alone sends every block to 127 replicas. So its uplink is nearly always busy, and
      limits the throughput.
    proof: >
      count(sent(kind = proposal, from = 0, copies = 127)) == count(sent(kind = proposal)) and
      near(uplink_utilization, 0.98, 0.005)

protocol: hotstuff
nodes: 128
bandwidth_mbit: 25
latency:
  model: regions
  places: [ireland, virginia, oregon, sao-paulo, frankfurt, mumbai, tokyo, sydney]
workload: { requests: 8, concurrency: 5, gap_ms: 0, request_bytes: 12800 }
settings:
  aggregate_signatures: false
  views_per_leader: 1000
  view_timeout_ms: 30000
  client_timeout_ms: 30000
