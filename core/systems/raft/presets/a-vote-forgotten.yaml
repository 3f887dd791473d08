preset:
  title: >
    Lost persistent state: a double vote
  description: >
    Raft requires votedFor to be persistent state. Server 2 votes for server 0, loses that record in
    a restart, and votes for server 1 in the same term. The link between servers 0 and 1 is down, so
    both become leader and commit: Election Safety is violated.
  watch: Two leaders in one term, and two different entries at index 1.
  chapter: beyond-the-bound
  position: 270
  expects:
    violated: [election-safety, one-vote, log-matching, state-machine-safety]
    answered: { max: 100 }
  point:
    control: "n:3..4"
    at_ms: 150
    sentence: >
      Server 2 forgot its vote in a restart, and voted again. Now term 1 has two leaders: a vote
      must be stored on disk.
    proof: >
      fault(name = restart, time_ms = 125) and count(voted(node = 2, round = 1)) == 2 and
      count(elected(round = 1, time_ms <= at_ms)) == 2 and violated
    violation: true
    view: votes

protocol: raft
nodes: 3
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
  - { at_ms: 0, do: cut, from: 4, to: 0 }
  - { at_ms: 200, do: request, client: 3 }
  - { at_ms: 200, do: request, client: 4 }
