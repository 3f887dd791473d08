preset:
  title: Three-phase commit
  description: >
    Three-phase commit adds a precommit round between the votes and the decision. No node commits
    before every running participant knows that all voted yes. This takes five message delays
    instead of three.
  watch: The participants pass through the phase precommitted.
  chapter: normal
  position: 90
  expects: { violated: [], answered: 0 }
  point:
    control: phases
    at_ms: 45
    sentence: >
      An extra precommit round tells every participant that all voted yes before anyone commits. So
      a backup could finish the job.
    proof: >
      count(reached(name = precommitted, time_ms < at_ms)) == 4 and last(reached(name =
      precommitted)).time_ms < first(reached(name = committed)).time_ms and faults == 0 and
      committed == 3

protocol: commit
latency: { model: constant, ms: 10 }
settings: { phases: 3 }
