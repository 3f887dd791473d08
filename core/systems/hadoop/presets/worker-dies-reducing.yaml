preset:
  title: A DataNode crashes in the reduce phase
  description: >
    A DataNode crashes in the reduce phase. Its map outputs were only on its local disk, and a
    reduce task still needs them, so its completed map tasks are re-executed.
  watch: Completed map tasks are re-executed; completed reduce tasks are not.
  chapter: crashes
  position: 90
  expects: { violated: [], answered: 1, views: { max: 2 } }
  point:
    control: dead_after_ms
    at_ms: 8200
    sentence: >
      Map outputs stay on the local disk. So the crash of DataNode 1 also loses its finished map
      tasks, and they run again.
    proof: >
      count(rule(name = mapped, node = 1, time_ms < first(fault(name = crash)).time_ms)) == 2 and
      count(rule(name = map, time_ms >= first(suspected(peer = 1)).time_ms, time_ms < at_ms)) == 2
      and count(rule(name = mapped, time_ms > at_ms)) == 2

protocol: hadoop
script:
  - { at_ms: 5600, do: crash, node: 1 }
