preset:
  title: A prepared certificate is hidden
  description: >
    Replica 1 misses the PRE-PREPARE. The primary crashes, and a Byzantine backup omits its prepared
    certificate from its VIEW-CHANGE. A committed request is prepared at two honest replicas, so at
    least one of any three VIEW-CHANGEs carries it.
  watch: The NEW-VIEW carries over sequence number 1, which only one of its VIEW-CHANGEs mentions.
  chapter: byzantine
  position: 440
  expects: { violated: [], answered: 2, views: 1, drops: [crashed] }
  point:
    control: none
    view: votes

latency: { model: constant, ms: 10 }
workload: { requests: 2, gap_ms: 400 }
script:
  - { do: corrupt, node: 3, behaviour: hiding-view-change }
  - { do: cut, from: 0, to: 1, kinds: [pre-prepare] }
  - { at_ms: 200, do: crash, node: 0 }
