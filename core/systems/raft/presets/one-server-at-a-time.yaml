preset:
  title: Single-server membership changes
  description: >
    Single-server membership changes need no joint consensus: with one server added or removed, any
    old and new majority overlap. The leader rejects adding two servers at once, and any change
    before the previous one is committed.
  watch: Four membership changes are requested, and the leader accepts two.
  chapter: normal
  position: 180
  expects: { violated: [], answered: 15 }
  point:
    control: change
    at_ms: 2515
    sentence: >
      The leader adds only server 3, and refuses more until that commits. With one server's
      difference, old and new majorities always overlap.
    proof: >
      count(rule(name = change, time_ms <= at_ms)) == 1 and rule(name = no-change, time_ms <= at_ms)
      and rule(name = one-by-one) and scenario("settings.voters") == 3 and sent(kind = append, to =
      3, time_ms <= at_ms) and not sent(kind = append, to = 4, time_ms <= at_ms)
    nodes: [0, 3]
    messages: append

protocol: raft
workload: { requests: 15, gap_ms: 200 }
settings: { voters: 3, change: single }
script:
  - { at_ms: 2000, do: members, members: [0, 1, 2, 3, 4] }
  - { at_ms: 2500, do: members, members: [0, 1, 2, 3] }
  - { at_ms: 2501, do: members, members: [0, 1, 2, 3, 4] }
  - { at_ms: 3500, do: members, members: [0, 1, 2, 3, 4] }
