preset:
  title: A DataNode crashes in the map phase
  description: >
    One of four DataNodes crashes in the map phase. After the 2 s heartbeat timeout, its task is
    re-executed on another replica of the block, and its blocks are re-replicated.
  watch: The missing heartbeats, until the NameNode declares the DataNode dead.
  chapter: crashes
  position: 80
  expects: { violated: [], answered: 1, views: { max: 2 } }
  point:
    control: dead_after_ms
    at_ms: 5700
    sentence: >
      DataNode 1 sends no more heartbeats, so the NameNode has declared it dead. Its map task runs
      again on another DataNode.
    proof: >
      fault(name = crash, time_ms < 3500) and suspected(node = 0, peer = 1, time_ms < at_ms) and
      count(rule(name = again, time_ms < at_ms)) == 1 and last(rule(name = map)).time_ms < at_ms and
      last(rule(name = mapped)).time_ms > at_ms and not rule(name = mapped, node = 1)

protocol: hadoop
script:
  - { at_ms: 3400, do: crash, node: 1 }
