preset:
  title: Leader election and log replication
  description: >
    All servers start as followers. The first to time out starts a leader election for a new term,
    and wins with a majority of votes. Then log replication begins: the leader orders all commands
    and sends them to its followers.
  watch: The first election, then each command as it is replicated to all five logs.
  chapter: normal
  position: 10
  expects: { violated: [], answered: 5 }
  point:
    control: n
    at_ms: 1176
    sentence: >
      The elected leader, server 4, commits a command as soon as a majority stores it. It does not
      wait for the slower followers.
    proof: >
      elected(node = 4) and count(elected) == 1 and rule(name = commit, node = 4, sequence = 2,
      time_ms <= at_ms) and count(delivered(kind = appended, sequence = 2, time_ms <= at_ms)) == 2
      and servers == 5 and faults == 0

protocol: raft
