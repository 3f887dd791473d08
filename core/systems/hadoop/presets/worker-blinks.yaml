preset:
  title: A DataNode restarts before the timeout
  description: >
    A DataNode crashes and restarts 400 ms later, well within the heartbeat timeout. It registers
    again, which tells the NameNode that its tasks are lost.
  watch: A restart that no timeout would have detected.
  chapter: crashes
  position: 100
  expects: { violated: [], answered: 1, views: { max: 2 } }
  point:
    control: none
    at_ms: 7200
    sentence: >
      DataNode 1 restarts before any timeout expires. Only its new registration tells the NameNode
      that its tasks must run again.
    proof: >
      fault(name = restart) and not suspected and count(rule(name = again)) == 2 and first(rule(name
      = again)).time_ms == first(delivered(kind = register, from = 1, time_ms > 4600)).time_ms
    chart: tasks

protocol: hadoop
script:
  - { at_ms: 4200, do: crash, node: 1 }
  - { at_ms: 4600, do: restart, node: 1 }
