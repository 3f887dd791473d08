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

protocol: hadoop
script:
  - { at_ms: 3400, do: crash, node: 1 }
