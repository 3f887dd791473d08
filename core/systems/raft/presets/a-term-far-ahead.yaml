preset:
  title: >
    Byzantine fault: inflated terms
  description: >
    Server 4 is Byzantine and replies with inflated terms, 1000 too high. Every leader that sees
    such a term must step down, so almost nothing commits. One Byzantine server is enough to stall
    Raft.
  watch: Each leader steps down after one round trip.
  chapter: beyond-the-bound
  position: 330
  expects: { violated: [], answered: { max: 100 } }
  point:
    control: none
    at_ms: 700
    sentence: >
      Byzantine server 4 has answered with term 1001, so server 0 had to give up its election. That
      happens every time, and nothing commits.
    proof: >
      byzantine == 1 and delivered(kind = vote, from = 4, to = 0, round = 1001, lie = true, time_ms
      <= at_ms) and rule(name = newer-term, node = 0, round = 1001, time_ms <= at_ms) and not
      delivered(from = 4, kind = vote, lie = false) and count(rule(name = newer-term, node = 0,
      round > 1000)) >= 4 and not rule(name = commit)

protocol: raft
settings: { timeouts_ms: [400, 600, 800, 1000, 1200] }
script:
  - { at_ms: 0, do: corrupt, node: 4, behaviour: huge-terms }
