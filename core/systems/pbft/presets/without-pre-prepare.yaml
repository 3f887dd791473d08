preset:
  title: Without the PRE-PREPARE phase
  description: >
    A broken variant with no primary to impose a total order: each replica numbers requests as they
    arrive. Four concurrent clients produce different orders, so requests stall until a view change
    imposes one order.
  watch: PREPAREs for different requests at one sequence number, and view changes without any fault.
  chapter: beyond-the-bound
  position: 600
  expects: { violated: [], answered: 12, views: { min: 1 } }
  point:
    control: "clients:1..4"
    at_ms: 300
    sentence: >
      With no PRE-PREPARE to order them, each replica numbers requests as they arrive. The orders
      differ, so nothing commits until a view change.
    proof: >
      actions == 0 and not sent(kind = pre-prepare) and count(sent(kind = prepare, time_ms <=
      at_ms)) == 3 * 4 and count(reached(name = prepared, time_ms <= at_ms)) < 4 * 4 and not
      reached(name = committed, round = 0) and reached(name = committed, round = 1)

clients: 4
workload: { requests: 3, gap_ms: 0 }
settings: { without_pre_prepare: true }
