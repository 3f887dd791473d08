preset:
  title: >
    Word count: map, shuffle, reduce
  description: >
    A client writes a file of eight blocks, each replicated on three of four DataNodes. Map tasks
    count words where the blocks are stored: data locality. The shuffle moves their output to two
    reduce tasks, which sum the counts.
  watch: Blocks pass along the write pipeline, then map tasks run where the blocks are.
  chapter: normal
  position: 20
  expects: { violated: [], answered: 1, views: { max: 2 } }
  point:
    control: n
    at_ms: 4400
    sentence: >
      Data locality: each map task runs, if possible, on a DataNode that already stores its block.
      The work goes to the data.
    proof: >
      faults == 0 and count(rule(name = map, time_ms <= at_ms)) == 8 and count(rule(name = mapped,
      time_ms <= at_ms)) == 4 and remote_maps <= 1 and tasks == 10

protocol: hadoop
