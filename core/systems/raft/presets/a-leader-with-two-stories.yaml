preset:
  title: >
    Byzantine fault: the leader equivocates
  description: >
    Raft does not tolerate equivocation. Its Byzantine leader, server 0, sends every second server a
    different entry for the same index. Entries are not signed by the client, and followers do not
    compare them, so the logs diverge unnoticed. pBFT prevents this with its prepare phase.
  watch: Two groups of followers apply different entries at the same index.
  chapter: beyond-the-bound
  position: 310
  expects: { violated: [log-matching, state-machine-safety], answered: { max: 100 } }
  point:
    control: none
    at_ms: 1300
    sentence: >
      Server 0, the Byzantine leader, sends different entries for index 2. Followers never compare
      their logs, so they diverge unnoticed.
    proof: >
      byzantine == 1 and delivered(kind = append, from = 0, sequence = 2, lie = true) and not
      delivered(from > 0, from < 5, to > 0, to < 5) and violated(state-machine-safety) and
      count(executed(sequence = 2, node > 0, time_ms <= at_ms)) == 4
    violation: true
    chart: logs

protocol: raft
settings: { timeouts_ms: [400, 600, 800, 1000, 1200] }
script:
  - { at_ms: 0, do: corrupt, node: 0, behaviour: two-stories }
