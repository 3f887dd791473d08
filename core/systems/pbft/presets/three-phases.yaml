preset:
  title: One request, phase by phase
  description: >
    A single request passes PRE-PREPARE, and gets a quorum in PREPARE and in COMMIT. The latency is
    constant, so the phases do not overlap.
  watch: In PREPARE and COMMIT, the replicas send to all others.
  chapter: normal
  position: 20
  expects: { violated: [], answered: 1, views: 0 }
  point:
    control: n

latency: { model: constant, ms: 40 }
workload: { requests: 1 }
