preset:
  title: The NameNode restarts in safe mode
  description: >
    The NameNode's disk holds the namespace, but no block locations. After a restart it stays in
    safe mode, changing nothing, until block reports supply them. The running job is lost, so the
    client resubmits it.
  watch: Block reports during safe mode, then the job starts again.
  chapter: crashes
  position: 150
  expects: { violated: [], answered: 1, views: { max: 2 }, drops: [crashed] }
  point:
    control: safe_extension_ms
    at_ms: 5600
    sentence: >
      The NameNode's disk holds no block locations. After its restart it waits in safe mode, while
      block reports rebuild them.
    proof: >
      fault(name = restart, time_ms < at_ms) and sent(kind = register, time_ms > 5000, time_ms <
      at_ms) and first(rule(name = out-of-safe-mode)).time_ms > last(rule(name =
      registered)).time_ms and first(rule(name = out-of-safe-mode)).time_ms > at_ms

protocol: hadoop
script:
  - { at_ms: 3400, do: crash, node: 0 }
  - { at_ms: 5000, do: restart, node: 0 }
