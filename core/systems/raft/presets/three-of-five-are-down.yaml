preset:
  title: >
    Three of five crash: no majority
  description: >
    Three servers crash, including the leader. The other two keep starting elections, but two votes
    are not a majority. The cluster stays safe but is unavailable until a third server restarts.
  watch: Terms without a leader, until the restart at 6000 ms.
  chapter: beyond-the-bound
  position: 50
  expects: { violated: [], answered: 10, drops: [crashed] }
  point:
    control: n
    at_ms: 7200
    sentence: >
      Two votes of five elect nobody, so term after term passes without a leader. Raft resumes only
      when a third server restarts.
    proof: >
      servers == 5 and faults(crash) == 3 and count(rule(name = stand, time_ms > 1500, time_ms <
      6000)) == 4 and not elected(time_ms > 1500, time_ms < 6000) and fault(name = restart, time_ms
      = 6000) and rule(name = commit, time_ms > 6000, time_ms <= at_ms)
    chart: terms

protocol: raft
settings: { timeouts_ms: [400, 600, 800, 1000, 1200] }
workload: { requests: 10 }
script:
  - { at_ms: 1500, do: crash, node: 0 }
  - { at_ms: 1500, do: crash, node: 1 }
  - { at_ms: 1500, do: crash, node: 2 }
  - { at_ms: 6000, do: restart, node: 2 }
