preset:
  title: An answer overtakes its question
  description: >
    Node 0 broadcasts a question, and node 1 broadcasts the answer. The answer reaches node 2 first,
    so causal broadcast holds it back until the question arrives.
  watch: Node 2 receives the answer at 30 ms, and delivers it at 60 ms.
  chapter: timing
  position: 60
  expects: { violated: [], answered: 0 }
  point:
    control: algorithm

protocol: broadcast
latency: { model: constant, ms: 10 }
settings: { algorithm: causal, messages: 0 }
script:
  - { at_ms: 0, do: slow, from: 0, to: 2, kinds: [data], extra_ms: 50 }
  - { at_ms: 0, do: broadcast, node: 0, content: question }
  - { at_ms: 20, do: broadcast, node: 1, content: answer }
