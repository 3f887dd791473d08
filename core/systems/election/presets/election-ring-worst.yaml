preset:
  title: The worst case of Chang-Roberts
  description: >
    All nodes start a ring election at once, and the identifiers descend along the ring. Each
    travels as far as possible before the highest node drops it.
  watch: >
    There are 36 election messages: 1 + 2 + … + 8.
  chapter: normal
  position: 50
  expects: { violated: [], answered: 0 }
  point:
    control: algorithm
    at_ms: 15
    sentence: >
      All nodes start, and the identifiers descend along the ring. Each travels on until N8 stops
      it: 36 election messages, or O(n²).
    proof: >
      count(sent(kind = election, time_ms = 0)) == 8 and count(rule(name = drop-lower, node = 0)) ==
      7 and count(rule(name = drop-lower)) == 7 and messages(election) == 36

protocol: election
nodes: 8
latency: { model: constant, ms: 10 }
settings: { algorithm: chang-roberts, ids: [8, 7, 6, 5, 4, 3, 2, 1], starters: 8, probe_ms: 0 }
