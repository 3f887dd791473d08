preset:
  title: Fencing with a quorum of JournalNodes
  description: >
    The same network partition, but with fencing: every edit needs two of three JournalNodes, which
    accept only the newest epoch. All three are on the active NameNode's side, so the standby cannot
    take over.
  watch: The standby's newEpoch requests never reach a quorum.
  chapter: partitions
  position: 190
  counterpart: two-masters
  expects: { violated: [], answered: 1, views: { max: 2 }, drops: [partition] }
  point:
    control: standby
    at_ms: 11335
    sentence: >
      To take over, the standby needs a majority of JournalNodes. The partition cuts it off from
      them, so only one NameNode is active.
    proof: >
      sent(kind = epoch, from = 1, time_ms < at_ms) and lost(kind = epoch, reason = partition) and
      not delivered(kind = promised) and holds(one-master) and not rule(name = place, node = 1) and
      rule(name = finish, node = 0)
    messages: epoch

protocol: hadoop
cast: { standbys: 1, clients: 2, workers: 6 }
settings: { standby: quorum }
script:
  - { at_ms: 800, do: partition, groups: [[0, 2, 3, 4, 8], [1, 5, 6, 7, 9]] }
