preset:
  title: >
    Five replicas, quorum of three: unsafe
  description: >
    Safety rests on quorum intersection: any two quorums must share an honest replica. 2f + 1 is
    enough only when n = 3f + 1. Among five replicas, two quorums of three may share just the
    Byzantine primary.
  watch: Two honest replicas execute different requests, although only one of five is Byzantine.
  chapter: beyond-the-bound
  position: 560
  counterpart: five-right
  expects: { violated: [agreement, prepared-uniqueness], answered: 5 }
  point:
    control: "quorum:3..4"
    at_ms: 210
    sentence: >
      Among 5 replicas, two quorums of 3 may share only the traitor. So both proposals pass: 2f + 1
      votes are too few here.
    proof: >
      servers == 5 and byzantine == 1 and first(reached(name = prepared)).votes == 2 * byzantine + 1
      and 2 * 3 - servers == byzantine and violated(prepared-uniqueness) and
      violated(agreement).time_ms <= at_ms and executed(node = 2, sequence = 1, time_ms <= at_ms)
      and executed(node = 4, sequence = 1, time_ms <= at_ms)
    violation: true
    view: votes

nodes: 5
quorum: 3
script:
  - { do: corrupt, node: 0, behaviour: two-faced, camps: [[1, 2], [3, 4]] }
