preset:
  title: Quorum intersection masks a double vote
  description: >
    The same double vote, with four servers. A majority is now three, so the quorum intersection is
    at least two servers. One of them loses its vote in a restart, but the other still prevents a
    second leader.
  watch: Server 1 gets too few votes in term 1.
  chapter: crashes
  position: 280
  expects: { violated: [one-vote], answered: { max: 100 } }
  point:
    control: "n:3..4"
    at_ms: 145
    sentence: >
      Server 2 votes twice, but majorities of four servers share two. Server 3 remembers its vote,
      and denies server 1 a majority.
    proof: >
      servers == 4 and count(voted(node = 2, round = 1)) == 2 and rule(name = voted, node = 3,
      time_ms <= at_ms) and rule(name = stand, node = 1) and not elected(node = 1)
    nodes: [1, 2, 3]
    messages: vote

protocol: raft
nodes: 4
clients: 2
until_ms: 2000
latency: { model: constant, ms: 10 }
workload: { requests: 0 }
settings: { election_min_ms: 100000, election_max_ms: 100000, no_op: false, client_timeout_ms: 200 }
script:
  - { at_ms: 0, do: cut, from: 0, to: 1, both: true }
  - { at_ms: 100, do: time-out, node: 0 }
  - { at_ms: 125, do: restart, node: 2, keeps: no-vote }
  - { at_ms: 130, do: time-out, node: 1 }
  - { at_ms: 0, do: cut, from: 5, to: 0 }
  - { at_ms: 200, do: request, client: 4 }
  - { at_ms: 200, do: request, client: 5 }
