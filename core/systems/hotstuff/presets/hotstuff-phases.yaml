preset:
  title: HotStuff, phase by phase
  description: >
    A leader proposes a block. Votes go to it alone, and it sends them on as a quorum certificate
    (QC). After three such rounds, the block is decided.
  watch: >
    The replicas never talk to each other: every round is a star around the leader.
  chapter: normal
  position: 10
  expects: { violated: [], answered: 5, views: 6 }
  point:
    control: n
    view: spacetime

protocol: hotstuff
latency: { model: constant, ms: 40 }
settings: { variant: basic }
