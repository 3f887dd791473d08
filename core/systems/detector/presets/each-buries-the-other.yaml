preset:
  title: A network partition looks like crashes
  description: >
    A network partition splits four nodes into two halves for 2 s. Every node is alive, but each
    half suspects the other.
  watch: Two groups suspect each other, although no node has crashed.
  chapter: partitions
  position: 150
  expects: { violated: [accuracy], answered: 0 }
  point:
    control: timeout_ms

protocol: detector
until_ms: 6000
script:
  - { at_ms: 2000, do: partition, groups: [[0, 1], [2, 3]], until_ms: 4000 }
