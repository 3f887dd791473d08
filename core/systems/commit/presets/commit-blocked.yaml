preset:
  title: >
    Blocked: the coordinator crashes
  description: >
    The coordinator crashes while the yes votes are in flight. The participants are in doubt, and
    none of them knows the decision. Two-phase commit blocks until the coordinator restarts at 600
    ms, finds no decision in its log, and aborts.
  watch: The participants hold their locks for 600 ms. Asking each other does not help.
  chapter: crashes
  position: 40
  counterpart: commit-beside-paxos
  expects: { violated: [], answered: 0 }
  point:
    control: phases
    view: spacetime

protocol: commit
latency: { model: constant, ms: 10 }
script:
  - { at_ms: 15, do: crash, node: 0 }
  - { at_ms: 600, do: restart, node: 0 }
