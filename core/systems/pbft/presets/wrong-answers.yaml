preset:
  title: A Byzantine replica sends wrong replies
  description: >
    The client writes A, then B, and reads. A Byzantine replica answers with the old value. The
    client accepts a result only with f + 1 matching replies, so at least one is from an honest
    replica.
  watch: The client counts the replies by their value, and accepts B.
  chapter: byzantine
  position: 470
  expects: { violated: [], answered: 3, views: 0 }
  point:
    control: broken

latency: { model: constant, ms: 40 }
workload: { requests: 0 }
script:
  - { do: corrupt, node: 0, behaviour: corrupt-reply, result: old-value }
  - { do: write, key: x, value: A }
  - { at_ms: 300, do: write, key: x, value: B }
  - { at_ms: 600, do: read, key: x }
