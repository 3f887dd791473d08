preset:
  title: Three-phase commit under a network partition
  description: >
    A network partition separates the coordinator and participant 1 from the others. Each side takes
    the silence of the other for a crash. One side is precommitted and commits; the other is not,
    and aborts.
  watch: Participant 1 commits at 130 ms, and participant 2 aborts at 610 ms.
  chapter: beyond-the-bound
  position: 120
  counterpart: commit-3pc-takeover
  expects: { violated: [agreement], answered: 0 }
  point:
    control: phases
    at_ms: 660
    sentence: >
      Each side of the partition takes the other for crashed. The precommitted side commits and the
      other aborts: agreement is violated.
    proof: >
      fault(name = partition) and down == 0 and reached(name = precommitted, node = 1) and
      reached(name = committed, node = 1, time_ms <= at_ms) and count(reached(name = aborted,
      time_ms <= at_ms)) == 2 and violated(agreement)
    violation: true

protocol: commit
latency: { model: constant, ms: 10 }
settings: { phases: 3 }
until_ms: 1000
script:
  - { at_ms: 15, do: partition, groups: [[0, 1], [2, 3]] }
