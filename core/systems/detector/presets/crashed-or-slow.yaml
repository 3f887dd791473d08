preset:
  title: Crashed, or only slow?
  description: >
    Node 3 crashes, and the others suspect it after 250 ms without a heartbeat. Then node 1's
    heartbeats reach node 0 late, and node 0 suspects it too: a false positive. A failure detector
    cannot tell the two cases apart.
  watch: Each bar fills until the next heartbeat arrives. A full bar is a suspicion.
  chapter: timing
  position: 10
  expects: { violated: [accuracy], answered: 0, drops: [crashed] }
  point:
    control: timeout_ms

protocol: detector
until_ms: 3000
script:
  - { at_ms: 250, do: crash, node: 3 }
  - { at_ms: 750, do: slow, from: 1, to: 0, extra_ms: 500, until_ms: 1250 }
  - { at_ms: 1800, do: restart, node: 3 }
