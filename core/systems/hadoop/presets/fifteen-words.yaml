preset:
  title: MapReduce on fifteen words
  description: >
    A file of three blocks with five words each, small enough to check by hand. HDFS stores each
    block in both racks. Three map tasks count the words, the shuffle groups the counts by word, and
    two reduce tasks sum them.
  watch: The client's text goes in as blocks and comes back as word counts.
  chapter: normal
  position: 30
  expects: { violated: [], answered: 1, views: { max: 2 } }
  point:
    control: "reduces:1..4"
    at_ms: 2200
    sentence: >
      Each map task counts the words of one block. The reduce tasks add up these partial counts, so
      no task reads the whole file.
    proof: >
      count(rule(name = mapped)) == scenario("settings.blocks") and scenario("settings.words") == 5
      and count(rule(name = reduced, time_ms <= at_ms)) == 2 and holds(counts) and all_answered

protocol: hadoop
seed: 117
latency: { model: constant, ms: 40 }
settings: { blocks: 3, words: 5, replication: 2, map_ms: 400, reduce_ms: 300 }
