preset:
  title: >
    SWIM: gossip spreads a false positive
  description: >
    The link from node 0 to node 1 fails. Without indirect probes, node 0 suspects a node that all
    others can reach. The suspicion spreads by gossip, piggybacked on pings and acks, until the
    suspect refutes it with a higher incarnation number.
  watch: How far each suspicion spreads before it is refuted.
  chapter: partitions
  position: 140
  counterpart: second-opinion
  expects: { violated: [accuracy], answered: 0 }
  point:
    control: k
    at_ms: 2550
    sentence: >
      Without indirect probes, one failed link makes node 0 suspect node 1. Gossip spreads this
      false positive to nodes 2 and 3.
    proof: >
      scenario("settings.k") == 0 and down == 0 and first(suspected).node == 0 and
      first(suspected).peer == 1 and suspected(node = 2, peer = 1, time_ms < at_ms) and
      suspected(node = 3, peer = 1, time_ms < at_ms) and not lost(from = 2) and not lost(from = 3)
      and violated
    violation: true
    nodes: [0, 1, 2, 3]

protocol: detector
nodes: 5
until_ms: 18000
settings: { mode: swim, beat_ms: 500, ack_ms: 150, k: 0 }
script:
  - { at_ms: 2000, do: cut, from: 0, to: 1 }
