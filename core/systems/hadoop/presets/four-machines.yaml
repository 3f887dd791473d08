preset:
  title: >
    Amdahl's law: four DataNodes
  description: >
    The baseline for Amdahl's law. Sixteen map tasks of 1 s run in parallel on four DataNodes, then
    one serial reduce task takes 4 s: 8 s in total.
  watch: How long the map phase and the reduce phase take.
  chapter: normal
  position: 60
  expects: { violated: [], answered: 1, views: { max: 2 } }
  point:
    control: "n:1..16"
    at_ms: 8320
    sentence: >
      Four DataNodes share the map phase, but one runs the reduce task alone. More DataNodes can
      shorten only the parallel half.
    proof: >
      near(last(rule(name = mapped)).time_ms - first(rule(name = map)).time_ms, 4000, 50) and
      count(rule(name = reduced)) == 1 and near(first(rule(name = reduced)).time_ms -
      first(rule(name = shuffled)).time_ms, 4000, 50) and distinct(rule(name = mapped).node) == 4
    chart: tasks

protocol: hadoop
latency: { model: constant, ms: 1 }
until_ms: 30000
cast: { workers: 4 }
settings: { blocks: 16, reduces: 1, reduce_ms: 4000 }
