preset:
  title: Cooperative termination
  description: >
    The decision to commit reaches only participant 1, and the coordinator crashes. With cooperative
    termination, the others ask their peers and learn the decision. Without it, they stay blocked.
  watch: At 260 ms, participants 2 and 3 ask for the decision.
  chapter: crashes
  position: 50
  expects: { violated: [], answered: 0 }
  point:
    control: cooperative
    at_ms: 275
    sentence: >
      The coordinator is down, but participant 1 knows the decision. The others have asked their
      peers, and learn it from participant 1.
    proof: >
      fault(name = crash, time_ms < at_ms) and down == 1 and count(rule(name = ask, time_ms <
      at_ms)) == 2 and count(sent(kind = commit, from = 1, time_ms <= at_ms)) == 2 and committed ==
      3

protocol: commit
latency: { model: constant, ms: 10 }
until_ms: 2000
script:
  - { at_ms: 20, do: cut, from: 0, to: 2, kinds: [commit], until_ms: 21 }
  - { at_ms: 20, do: cut, from: 0, to: 3, kinds: [commit], until_ms: 21 }
  - { at_ms: 25, do: crash, node: 0 }
