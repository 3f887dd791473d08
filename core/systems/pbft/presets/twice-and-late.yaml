preset:
  title: Message duplication and reordering
  description: >
    The network duplicates half of all messages and reorders them by up to 300 ms. Each sender's
    vote counts once, and requests execute in sequence number order.
  watch: COMMITs arrive before PREPAREs, and no request is executed twice.
  chapter: omissions
  position: 190
  expects: { violated: [], answered: 5 }
  point:
    control: none
    at_ms: 606
    sentence: >
      The network delivers replica 3's PREPARE to replica 0 twice. Each sender counts only once, so
      duplicates never add up to a quorum.
    proof: >
      count(delivered(kind = prepare, from = 3, to = 0, sequence = 1)) == 2 and count(sent(kind =
      prepare, from = 3, sequence = 1)) == 1 and reached(name = prepared, node = 0, sequence =
      1).time_ms == delivered(kind = prepare, from = 2, to = 0).time_ms and holds(committed-local)
      and holds(exactly-once)
    nodes: [0, 3]
    messages: prepare
    view: spacetime

script:
  - { do: duplicate, per_mille: 500, within_ms: 400 }
  - { do: reorder, spread_ms: 300 }
