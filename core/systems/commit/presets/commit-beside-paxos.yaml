preset:
  title: 2PC and Paxos without their coordinator
  description: >
    The coordinator crashes for good at 15 ms, and so does the Paxos proposer beside it. Two-phase
    commit blocks, because only the coordinator may decide. In Paxos, a second proposer gets a value
    chosen by a majority of the acceptors.
  watch: From 250 ms on, the second proposer completes a ballot. The participants stay in doubt.
  chapter: crashes
  position: 80
  counterpart: commit-blocked
  expects: { violated: [termination], answered: 0 }
  point:
    control: phases
    at_ms: 400
    sentence: >
      Two-phase commit has no majority to fall back on: every participant is up, but all stay in
      doubt without the coordinator.
    proof: >
      fault(name = crash, node = 0, time_ms < at_ms) and down == 1 and in_doubt == 3 and
      violated(termination)
    violation: true

protocol: commit
latency: { model: constant, ms: 10 }
until_ms: 1000
script:
  - { at_ms: 15, do: crash, node: 0 }
