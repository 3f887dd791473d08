preset:
  title: >
    Amdahl's law: eight DataNodes
  description: >
    The same job on eight DataNodes. The map phase halves to 2 s, but the serial reduce task still
    takes 4 s: 6 s in total, not 4 s. This is Amdahl's law.
  watch: Seven DataNodes are idle while one runs the reduce task.
  chapter: normal
  position: 70
  expects: { violated: [], answered: 1, views: { max: 2 } }
  point:
    control: "n:1..16"
    at_ms: 6320
    sentence: >
      Amdahl's law: eight DataNodes map in 2 s, but seven then idle for the 4 s of the serial reduce
      task, which limits the speedup.
    proof: >
      near(last(rule(name = mapped)).time_ms - first(rule(name = map)).time_ms, 2000, 50) and
      count(rule(name = reduced)) == 1 and near(first(rule(name = reduced)).time_ms -
      first(rule(name = shuffled)).time_ms, 4000, 50) and distinct(rule(name = mapped).node) == 8
    chart: tasks

protocol: hadoop
latency: { model: constant, ms: 1 }
until_ms: 30000
cast: { workers: 8 }
settings: { blocks: 16, reduces: 1, reduce_ms: 4000 }
