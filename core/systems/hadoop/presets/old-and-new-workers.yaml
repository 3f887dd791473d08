preset:
  title: LATE scheduling in a heterogeneous cluster
  description: >
    In this heterogeneous cluster, two DataNodes run at full speed, one at half and one at a
    quarter. The LATE scheduler speculatively reruns the tasks with the longest estimated time left,
    on fast DataNodes only.
  watch: Which tasks get a speculative attempt, and where.
  chapter: timing
  position: 130
  expects: { violated: [], answered: 1, views: { max: 2 } }
  point:
    control: backups
    at_ms: 12200
    sentence: >
      LATE reruns the task with the longest time left: the last map of the slow DataNode 4. The fast
      DataNode 1 finishes it first.
    proof: >
      scenario("settings.backups") == "late" and count(rule(name = back-up, time_ms < at_ms)) == 1
      and last(rule(name = mapped)).node == 1 and last(rule(name = mapped)).time_ms < at_ms and
      first(sent(kind = kill)).to == 4
    chart: tasks

protocol: hadoop
settings: { blocks: 16, speeds_per_mille: [1000, 1000, 500, 250], backups: late }
until_ms: 30000
