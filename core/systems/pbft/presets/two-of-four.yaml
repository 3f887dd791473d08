preset:
  title: >
    Two Byzantine replicas of four: unsafe
  description: >
    The primary and a backup collude and vote for two conflicting proposals. Two quorums of three
    intersect in two replicas, and here both are Byzantine. With more than f faults, safety is not
    guaranteed.
  watch: Each honest replica has a full quorum, but for a different value.
  chapter: beyond-the-bound
  position: 530
  counterpart: two-faced-held
  expects: { violated: [agreement, prepared-uniqueness, committed-local], answered: 5 }
  point:
    control: n

nodes: 4
script:
  - { do: corrupt, node: 0, behaviour: two-faced, camps: [[2], [3]] }
  - { do: corrupt, node: 1, behaviour: two-faced, camps: [[2], [3]] }
