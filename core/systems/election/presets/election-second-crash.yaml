preset:
  title: A crash during the election
  description: >
    In the bully algorithm, node 2 replies ok and then crashes before it wins. The lower nodes wait
    for an announcement, time out, and start again.
  watch: Node 1 wins the second election.
  chapter: crashes
  position: 70
  expects: { violated: [], answered: 0 }
  point:
    control: broken
    at_ms: 525
    sentence: >
      Node 2 replied ok, but crashed before it could win. No winner is announced, so node 0 times
      out and starts the election again.
    proof: >
      sent(kind = ok, from = 2) and fault(name = crash, node = 2, time_ms < at_ms) and
      count(sent(kind = coordinator, time_ms <= at_ms)) == 0 and rule(name = coordinator-timeout,
      node = 0, time_ms <= at_ms) and count(reached(name = started, node = 0, time_ms <= at_ms)) ==
      2

protocol: election
nodes: 4
latency: { model: constant, ms: 10 }
settings: { starters: 0, probe_ms: 0 }
script:
  - { at_ms: 0, do: crash, node: 3 }
  - { at_ms: 0, do: elect, node: 0 }
  - { at_ms: 100, do: crash, node: 2 }
