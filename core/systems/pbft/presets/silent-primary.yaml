preset:
  title: A fail-silent primary
  description: >
    The primary is fail-silent: it keeps running and receiving, but sends nothing. The backups
    cannot distinguish this from a crash, and replace it by a view change.
  watch: The same view change as after a crash, though the old primary still runs.
  chapter: crashes
  position: 90
  expects: { violated: [], answered: 5, views: 1, drops: [silent] }
  point:
    control: view_timeout_ms
    at_ms: 2170
    sentence: >
      Replica 0 still runs, but sends nothing. The backups cannot tell that from a crash, so they
      time out and call for a new primary.
    proof: >
      fault(name = silence, node = 0, time_ms <= at_ms) and faults(crash) == 0 and not
      delivered(from = 0, time_ms > 500) and distinct(rule(name = suspect, time_ms <= at_ms).node)
      == 3 and entered(round = 1, time_ms > at_ms)
    messages: view-change

script:
  - { at_ms: 500, do: silence, node: 0 }
