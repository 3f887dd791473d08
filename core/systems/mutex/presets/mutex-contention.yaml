preset:
  title: Five nodes compete for one lock
  description: >
    Every node wants the critical section twice. With Ricart-Agrawala, it asks all others, and
    enters when all have replied.
  watch: >
    Nodes enter in the order of their timestamps. Choose another algorithm, and compare the messages
    per entry.
  chapter: normal
  position: 10
  expects: { violated: [], answered: 0 }
  point:
    control: algorithm

protocol: mutex
nodes: 5
latency: { model: constant, ms: 10 }
settings: { algorithm: ricart-agrawala, entries: 2, gap_ms: 80 }
