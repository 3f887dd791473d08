preset:
  title: >
    Joint consensus: from three servers to five
  description: >
    At 2500 ms a membership change grows the cluster from three servers to five. During joint
    consensus, an entry needs a majority of the old three and a majority of the new five. So two
    disjoint majorities can never both decide.
  watch: The two rings of the leader, and how the new servers catch up.
  chapter: normal
  position: 170
  expects: { violated: [], answered: 15 }
  point:
    control: change
    at_ms: 2575
    sentence: >
      In joint consensus, an entry needs a majority of the old three servers and of the new five. So
      the two groups cannot decide apart.
    proof: >
      scenario("settings.voters") == 3 and servers == 5 and count(rule(name = change, time_ms <=
      at_ms)) == 1 and count(rule(name = change)) == 2 and actions == 1 and delivered(kind =
      appended, from = 2, sequence = 6, time_ms <= at_ms) and first(rule(name = commit, sequence >=
      6)).time_ms > at_ms
    messages: appended

protocol: raft
workload: { requests: 15, gap_ms: 200 }
settings: { voters: 3 }
script:
  - { at_ms: 2500, do: members, members: [0, 1, 2, 3, 4] }
