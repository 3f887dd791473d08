preset:
  title: Failover to the standby NameNode
  description: >
    The active NameNode writes its edit log to three JournalNodes, then crashes. After a 1.5 s
    timeout, the standby starts a failover: it has the JournalNodes accept a new epoch and becomes
    active.
  watch: The newEpoch requests and replies before the standby becomes active.
  chapter: crashes
  position: 170
  expects: { violated: [], answered: 1, views: { max: 2 }, drops: [crashed] }
  point:
    control: failover_ms
    at_ms: 13760
    sentence: >
      The NameNode stays down, yet the job finishes: the standby took over, with a new epoch and the
      edit log from a majority of JournalNodes.
    proof: >
      fault(name = crash, node = 0) and down == 1 and rule(name = take-over, node = 1) and
      count(delivered(kind = promised, time_ms < 5365)) == 2 and near(first(sent(kind = edit, from =
      1)).time_ms, 5365, 1) and rule(name = finish, node = 1) and response(time_ms <= at_ms)
    nodes: [0, 1, 6]

protocol: hadoop
cast: { standbys: 1 }
settings: { standby: quorum }
script:
  - { at_ms: 4000, do: crash, node: 0 }
