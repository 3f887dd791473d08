preset:
  title: >
    Early shuffle: fetching while maps run
  description: >
    Ten map tasks run in three waves. The reduce tasks start after the first map task, and fetch
    each map output when it is ready, so the shuffle overlaps the map phase. They sum only after the
    last map task, because any map output may hold any word.
  watch: The Shuffle chart fills while map tasks are still running.
  chapter: normal
  position: 50
  expects: { violated: [], answered: 1, views: { max: 2 } }
  point:
    control: early_shuffle
    at_ms: 4400
    sentence: >
      The reduce tasks fetch map outputs while the last maps still run. They cannot sum yet: any map
      output may hold any word.
    proof: >
      delivered(kind = partition, time_ms < at_ms) and last(rule(name = mapped)).time_ms > at_ms and
      last(rule(name = map)).time_ms < at_ms and first(rule(name = shuffled)).time_ms >
      last(rule(name = mapped)).time_ms

protocol: hadoop
latency: { model: constant, ms: 20 }
settings: { blocks: 10, early_shuffle: true }
