preset:
  title: >
    Hadoop: one machine is too slow
  description: >
    One DataNode counts the words of three blocks, one block after the other. More DataNodes count
    them in parallel, until each block has its own.
  watch: Add DataNodes until the job gets no faster.
  chapter: normal
  position: 10
  expects: { violated: [], answered: 1, views: { max: 3 } }
  point:
    control: n
    then: "n:3"

protocol: hadoop
cast: { workers: 1 }
latency: { model: constant, ms: 20 }
settings:
  demo: parallelism
  text: |-
    Deer Bear River
    Car Car River
    Deer Car Bear
  reduces: 3
  map_ms: 2000
  reduce_ms: 300
  job_timeout_ms: 30000
