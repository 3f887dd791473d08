preset:
  title: A backup crashes
  description: >
    One backup crashes (fail-stop). The other three replicas still form a quorum, so nobody waits
    for the fourth.
  watch: Latency hardly changes; messages to the crashed replica are lost.
  chapter: crashes
  position: 70
  expects: { violated: [], answered: 5, views: 0, drops: [crashed] }
  point:
    control: "quorum:3..4"
    at_ms: 750
    sentence: >
      Replica 3 has crashed, but nobody waits for it: the other 3 replicas are a quorum, and commit
      m2 on their own.
    proof: >
      fault(name = crash, node = 3, time_ms <= at_ms) and down == 1 and count(reached(name =
      committed, sequence = 2, votes = 3)) == 3 and response(number = 2).latency_ms < 200 and not
      gave_up
    messages: commit

script:
  - { at_ms: 500, do: crash, node: 3 }
