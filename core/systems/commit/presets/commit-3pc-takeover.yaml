preset:
  title: >
    Three-phase commit: a backup commits
  description: >
    The precommit reaches only participant 1, and the coordinator crashes. Participant 1 takes over,
    precommits the others, and commits.
  watch: No participant waits for the coordinator to restart.
  chapter: crashes
  position: 110
  counterpart: commit-3pc-partition
  expects: { violated: [], answered: 0 }
  point:
    control: phases
    at_ms: 285
    sentence: >
      Participant 1 is precommitted, so it knows that all voted yes. It replaces the crashed
      coordinator and leads the others to commit.
    proof: >
      fault(name = crash, node = 0) and reached(name = precommitted, node = 1, time_ms < at_ms) and
      rule(name = some-precommitted, node = 1, time_ms <= at_ms) and sent(kind = commit, from = 1)
      and committed == 3

protocol: commit
latency: { model: constant, ms: 10 }
settings: { phases: 3 }
script:
  - { at_ms: 20, do: cut, from: 0, to: 2, kinds: [precommit], until_ms: 21 }
  - { at_ms: 20, do: cut, from: 0, to: 3, kinds: [precommit], until_ms: 21 }
  - { at_ms: 25, do: crash, node: 0 }
