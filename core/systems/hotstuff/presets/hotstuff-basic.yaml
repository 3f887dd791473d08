preset:
  title: Three phases of basic HotStuff
  description: >
    The leader collects three rounds of votes for one block, and combines each into a quorum
    certificate (QC). The replicas never talk to each other.
  watch: The client has its result at 90 ms. The run takes 32 messages.
  chapter: normal
  position: 30
  expects: { violated: [], answered: 1, views: 2 }
  point:
    control: phases
    at_ms: 90
    sentence: >
      The leader collects three rounds of votes: the first certificate prepares the block, the
      second locks it, and the third commits it.
    proof: >
      count(reached(name = certified, node = 0, time_ms <= at_ms)) == 3 and first(reached(name =
      locked)).time_ms == nth(reached(name = certified), 2).time_ms and first(executed).time_ms ==
      nth(reached(name = certified), 3).time_ms and sent(kind = commit-vote) and response(time_ms <=
      at_ms)
    view: spacetime

protocol: hotstuff
latency: { model: constant, ms: 10 }
workload: { requests: 1 }
settings: { variant: basic }
