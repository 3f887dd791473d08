preset:
  title: >
    Three-phase commit: a backup aborts
  description: >
    The coordinator crashes while the yes votes are in flight. Participant 1 takes over and finds no
    participant precommitted. So no node can have committed, and it is safe to abort.
  watch: At 260 ms, participant 1 collects the phases of the others.
  chapter: crashes
  position: 100
  expects: { violated: [], answered: 0 }
  point:
    control: phases
    at_ms: 285
    sentence: >
      Participant 1 takes over and finds nobody precommitted. So the crashed coordinator cannot have
      committed, and aborting is safe.
    proof: >
      fault(name = crash, node = 0) and rule(name = take-over, node = 1) and rule(name =
      none-precommitted, node = 1, time_ms <= at_ms) and count(reached(name = committed)) == 0 and
      aborted == 3

protocol: commit
latency: { model: constant, ms: 10 }
settings: { phases: 3 }
script:
  - { at_ms: 15, do: crash, node: 0 }
