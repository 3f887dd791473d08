preset:
  title: Electing and probing a leader
  description: >
    The lowest node starts the bully algorithm, and the highest wins. The others then probe their
    leader, so that they can replace it if it crashes.
  watch: Every node but the highest receives ok, and waits.
  chapter: normal
  position: 10
  expects: { violated: [], answered: 0 }
  point:
    control: crash-the-leader
    at_ms: 325
    sentence: >
      Node 4 has won, as the highest node. The others keep probing it, since only a missing reply
      would reveal a crash.
    proof: >
      reached(name = elected, node = 4, time_ms < at_ms) and servers == 5 and distinct(sent(kind =
      ping, to = 4, time_ms <= at_ms).from) == 4 and sent(kind = ping, time_ms > at_ms)

protocol: election
nodes: 5
latency: { model: constant, ms: 50 }
settings: { probe_ms: 300 }
