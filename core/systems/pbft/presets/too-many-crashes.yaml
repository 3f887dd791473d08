preset:
  title: >
    Two of four crash: safe, but not live
  description: >
    Two replicas crash, and the remaining two are not a quorum. Safety holds but liveness is lost:
    nothing commits. At 6 s one replica restarts, and the service resumes.
  watch: Nothing commits until a third replica is back.
  chapter: crashes
  position: 100
  expects: { violated: [], answered: 5, drops: [crashed] }
  point:
    control: "quorum:2..3"
    at_ms: 1000
    sentence: >
      Two crashes leave 2 votes, and a quorum is 3. Nothing wrong is executed, but m2 must wait
      until a third replica is back.
    proof: >
      count(fault(name = crash, time_ms <= at_ms)) == 2 and servers - 2 == 2 and first(reached(name
      = committed)).votes == 3 and holds(agreement) and request(number = 2, time_ms <= at_ms) and
      first(executed(sequence = 2)).time_ms > first(fault(name = restart)).time_ms

script:
  - { at_ms: 500, do: crash, node: 2 }
  - { at_ms: 500, do: crash, node: 3 }
  - { at_ms: 6000, do: restart, node: 3 }
