preset:
  title: A disruptive server rejoins
  description: >
    A partition isolates server 4. It times out again and again, and increments its term each time.
    It rejoins as a disruptive server: its higher term forces a healthy leader to step down.
  watch: What the other servers do when they see the higher term.
  chapter: partitions
  position: 120
  expects: { violated: [], answered: 12, drops: [partition] }
  point:
    control: pre_vote
    at_ms: 5200
    sentence: >
      Cut off, server 4 raises its term with every failed election. When it rejoins, that term
      forces a healthy leader to step down.
    proof: >
      count(rule(name = stand, node = 4, time_ms < 4000)) == 5 and not elected(node = 4) and
      faults(crash) == 0 and elected(node = 0, round = 1) and rule(name = newer-term, node = 0,
      round = 7, time_ms > 4000, time_ms <= at_ms)
    chart: terms

protocol: raft
workload: { requests: 12 }
settings: { timeouts_ms: [400, 900, 1000, 1100, 500] }
script:
  - { at_ms: 1000, until_ms: 4000, do: partition, groups: [[0, 1, 2, 3], [4]] }
