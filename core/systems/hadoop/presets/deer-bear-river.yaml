preset:
  title: MapReduce on a given text
  description: >
    The word count of many MapReduce introductions: “Deer Bear River”, “Car Car River”, “Deer Car
    Bear”. Each line is one block with one map task. The output is Bear 2, Car 3, Deer 2, River 2.
    To count your own words, change the setting Input text.
  watch: The shuffle brings all counts of a word to the same reduce task.
  chapter: normal
  position: 40
  expects: { violated: [], answered: 1, views: { max: 2 } }
  point:
    control: "reduces:1..4"
    at_ms: 2300
    sentence: >
      The shuffle brings all counts of a word to the same reduce task, which sums them: Car 2 and
      Car 1 make Car 3.
    proof: >
      report("clients.0.state.word_counts.Car") == 2 + 1 and 2 + 1 == 3 and holds(counts) and
      delivered(kind = partition) and response(time_ms <= at_ms)

protocol: hadoop
cast: { workers: 3 }
latency: { model: constant, ms: 40 }
settings:
  text: |-
    Deer Bear River
    Car Car River
    Deer Car Bear
  replication: 2
  map_ms: 400
  reduce_ms: 300
