preset:
  title: >
    Byzantine fault: an unelected leader
  description: >
    Raft does not tolerate Byzantine faults: a leader never has to prove its votes. Server 4 skips
    the election, claims to be leader and sends its own log. The followers accept it and delete
    committed entries.
  watch: Four logs lose committed entries to one Byzantine server.
  chapter: beyond-the-bound
  position: 300
  expects: { violated: [leader-completeness, committed-stays], answered: { max: 100 } }
  point:
    control: none
    at_ms: 3056
    sentence: >
      A Raft leader never proves its votes. Byzantine server 4 just claims to lead, and servers 1 to
      3 delete committed entries for it.
    proof: >
      byzantine == 1 and not voted(peer = 4, node != 4) and sent(kind = append, from = 4, time_ms <=
      at_ms) and count(erased(time_ms <= at_ms)) == 3 and violated(committed-stays) and
      count(erased(node >= 1, node <= 3, time_ms <= at_ms)) == 3
    violation: true

protocol: raft
workload: { requests: 10 }
settings: { timeouts_ms: [400, 600, 800, 1000, 1200] }
script:
  - { at_ms: 2000, do: corrupt, node: 4, behaviour: usurp }
