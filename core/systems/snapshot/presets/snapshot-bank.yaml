preset:
  title: A snapshot of a running bank
  description: >
    Three nodes with $100 each make random transfers. At 100 ms, node 0 starts a Chandy-Lamport
    snapshot. No transfer waits for it, and it still records exactly $300.
  watch: The recorded total reaches $300 with any random seed.
  chapter: normal
  position: 20
  expects: { violated: [], answered: 0 }
  point:
    control: algorithm
    at_ms: 179
    sentence: >
      Transfers never pause, so the recorded balances miss $22. The markers catch it in the
      channels, and the snapshot counts exactly $300.
    proof: >
      recorded_in_channels == 22 and recorded_total == 300 and total == 300 and sent(kind =
      transfer, time_ms > 100, time_ms < at_ms) and count(reached(name = complete, time_ms <=
      at_ms)) == servers

protocol: snapshot
latency: { model: uniform, min_ms: 10, max_ms: 60 }
