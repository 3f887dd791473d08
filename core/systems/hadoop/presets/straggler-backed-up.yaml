preset:
  title: Speculative execution
  description: >
    Once no task is waiting, speculative execution reruns the straggler's tasks on idle DataNodes.
    The first result wins.
  watch: Tasks that run twice, and the slower attempts being killed.
  chapter: timing
  position: 120
  expects: { violated: [], answered: 1, views: { max: 2 } }
  point:
    control: backups
    at_ms: 8000
    sentence: >
      Speculative execution: idle DataNodes rerun the tasks of the slow DataNode 1. The first result
      wins, and the other attempt is killed.
    proof: >
      fault(name = weaken) and backups >= 2 and not rule(name = mapped, node = 1) and not rule(name
      = reduced, node = 1) and count(sent(kind = kill, to = 1, time_ms < at_ms)) == 2 and
      all_answered
    chart: tasks

protocol: hadoop
settings: { backups: near-end }
script:
  - { do: weaken, node: 1, per_mille: 200 }
