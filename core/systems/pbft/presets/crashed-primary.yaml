preset:
  title: The primary crashes
  description: >
    The primary crashes. The client times out and broadcasts its request. The backups time out too
    and start a view change: three VIEW-CHANGE messages make the next replica primary.
  watch: How long the timeouts take, and which replica becomes primary.
  chapter: crashes
  position: 80
  expects: { violated: [], answered: 5, views: 1, drops: [crashed] }
  point:
    control: n

script:
  - { at_ms: 500, do: crash, node: 0 }
