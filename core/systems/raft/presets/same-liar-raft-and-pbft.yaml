preset:
  title: >
    Side by side: Raft and pBFT under equivocation
  description: >
    Four nodes each, and on both sides a Byzantine leader sends conflicting proposals. Raft's
    followers trust their leader and apply different entries, which violates State Machine Safety.
    pBFT's backups first compare what they received, so only one proposal commits.
  watch: Raft violates safety with the first request. pBFT answers it and violates nothing.
  chapter: beyond-the-bound
  position: 320
  expects: { violated: [log-matching, state-machine-safety], answered: 3 }
  point:
    control: none
    at_ms: 310
    sentence: >
      Raft's followers trust their leader and never compare its proposals. One equivocating leader
      makes them apply different entries.
    proof: >
      servers == 4 and byzantine == 1 and delivered(kind = append, from = 0, lie = true) and not
      delivered(from > 0, from < 4, to > 0, to < 4) and violated(state-machine-safety) and
      count(executed(sequence = 1, node > 0, time_ms <= at_ms)) == 3
    violation: true
    chart: logs

protocol: raft
nodes: 4
until_ms: 2000
latency: { model: constant, ms: 30 }
workload: { requests: 0 }
settings: { timeouts_ms: [70, 600, 800, 1000], no_op: false }
script:
  - { at_ms: 0, do: corrupt, node: 0, behaviour: two-stories }
  - { at_ms: 110, do: request }
  - { at_ms: 600, do: request }
  - { at_ms: 1100, do: request }
