preset:
  title: Equivocation by the primary
  description: >
    This is equivocation: a Byzantine primary sends conflicting PRE-PREPAREs for one sequence
    number, one to two backups and another to the third. Any two quorums of three share an honest
    replica, so at most one proposal commits.
  watch: Two conflicting PRE-PREPAREs for one sequence number; only one reaches a quorum.
  chapter: byzantine
  position: 320
  counterpart: three-replicas
  expects: { violated: [], answered: 5 }
  point:
    control: "quorum:2..4"
    at_ms: 160
    sentence: >
      The primary proposes m1 to some backups and a no-op to another. Honest replicas vote only
      once, so only m1 gets a quorum of 3.
    proof: >
      servers == 4 and byzantine == 1 and count(rule(name = propose, node = 0, sequence = 1, time_ms
      <= at_ms)) == 2 and asked == 5 and reached(name = prepared, node = 1, sequence = 1, time_ms <=
      at_ms).votes == 3 and not reached(name = prepared, node = 3, sequence = 1, time_ms <= at_ms)
      and report("replicas.1.executed.0.value") == "c4#1" and holds(prepared-uniqueness)
    view: votes

nodes: 4
script:
  - { do: corrupt, node: 0, behaviour: two-faced, camps: [[1, 2], [3]] }
