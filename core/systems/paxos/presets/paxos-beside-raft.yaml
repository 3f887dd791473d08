preset:
  title: >
    Side by side: Multi-Paxos and Raft
  description: >
    Both systems replicate three values, and lose their leader after the second. A stable leader
    needs one round trip to a majority for each value in both. Raft elects its next leader after a
    timeout; in Multi-Paxos, the next proposer with a value runs a prepare round.
  watch: After the crash at 1000 ms, each system runs one more election or prepare round.
  chapter: crashes
  position: 120
  expects: { violated: [], answered: 0 }
  point:
    control: crash-an-acceptor
    at_ms: 1705
    sentence: >
      The leader skipped the prepare phase for B. After its crash, proposer 4 must run that phase
      once, to learn what the acceptors have accepted.
    proof: >
      count(sent(kind = prepare, from = 3)) == 1 and sent(kind = accept, from = 3, sequence = 2) and
      fault(name = crash, time_ms < at_ms) and count(sent(kind = prepare, from = 4)) == 1 and
      sent(kind = prepare, from = 4, time_ms <= at_ms) and chosen == 3

protocol: paxos
latency: { model: constant, ms: 10 }
cast: { proposers: 2 }
until_ms: 3000
settings: { starters: 0, retry_ms: 200, multi: true }
script:
  - { at_ms: 700, do: propose, node: 3, value: A }
  - { at_ms: 850, do: propose, node: 3, value: B }
  - { at_ms: 1000, do: crash, node: 3 }
  - { at_ms: 1700, do: propose, node: 4, value: C }
