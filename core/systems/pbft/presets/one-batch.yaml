preset:
  title: Batching three requests
  description: >
    Four requests arrive together. While the primary orders the first, the other three wait, and
    then share one sequence number.
  watch: Two rounds of agreement answer four requests.
  chapter: normal
  position: 30
  expects: { violated: [], answered: 4, views: 0 }
  point:
    control: "batch:1..4"

clients: 4
latency: { model: constant, ms: 20 }
settings: { batch: 4 }
workload: { requests: 1 }
