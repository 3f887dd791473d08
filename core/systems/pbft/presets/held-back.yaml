preset:
  title: A partition that delays messages
  description: >
    This network partition buffers messages instead of dropping them. When it heals, they all arrive
    at once: stale votes, and the VIEW-CHANGE messages sent in the meantime.
  watch: Messages wait at the partition, and all arrive when it heals.
  chapter: partitions
  position: 280
  expects: { violated: [], answered: 5 }
  point:
    control: "view_timeout_ms:200..3000"
    at_ms: 3090
    sentence: >
      The partition has only delayed messages. When it heals, the old VIEW-CHANGEs arrive together,
      and replace a primary that never failed.
    proof: >
      not lost and faults(crash) == 0 and byzantine == 0 and count(delivered(kind = view-change,
      latency_ms > 300, time_ms > 3000, time_ms <= at_ms)) > 10 and rule(name = new-view, node = 1,
      time_ms > 3000, time_ms <= at_ms)
    view: spacetime

script:
  - { at_ms: 500, do: partition, groups: [[0, 1], [2, 3]], hold: true, until_ms: 3000 }
