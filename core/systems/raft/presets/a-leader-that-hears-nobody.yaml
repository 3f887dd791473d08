preset:
  title: >
    CheckQuorum: an isolated leader steps down
  description: >
    With CheckQuorum, a leader that loses contact with a majority steps down. Servers also ignore
    RequestVote while they have a live leader: server 4 times out needlessly at 1000 ms and gets no
    votes from the others.
  watch: The failed election of server 4 at 1000 ms, and server 0 soon after the partition begins.
  chapter: partitions
  position: 140
  expects: { violated: [], answered: 12, drops: [partition] }
  point:
    control: check_quorum
    at_ms: 2990
    sentence: >
      With CheckQuorum, a leader that hears from no majority steps down by itself. Server 0 has left
      term 3 before server 1 wins term 4.
    proof: >
      rule(name = alone, node = 0, time_ms <= at_ms) and last(elected(time_ms <= at_ms)).node == 1
      and elected(node = 0, round = 3) and rule(name = alone, node = 0).time_ms < elected(node = 1,
      round = 4).time_ms
    chart: terms

protocol: raft
workload: { requests: 12 }
settings: { timeouts_ms: [400, 600, 800, 1000, 1200], check_quorum: true }
script:
  - { at_ms: 1000, do: time-out, node: 4 }
  - { at_ms: 2000, until_ms: 5000, do: partition, groups: [[0], [1, 2, 3, 4]] }
