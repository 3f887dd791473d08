preset:
  title: >
    Data loss: all three replicas fail
  description: >
    Three of six DataNodes lose their disks at once. Some blocks had all three replicas on them, so
    the result is data loss.
  watch: Which blocks are lost, and which survive.
  chapter: beyond-the-bound
  position: 210
  counterpart: two-of-three
  expects: { violated: [durable, readable], answered: 0, views: { max: 2 } }
  point:
    control: replication
    at_ms: 4800
    sentence: >
      Two blocks had all three replicas on the three failed disks. Nothing is left to copy, so they
      are lost for good.
    proof: >
      count(fault(name = restart, time_ms < at_ms)) == 3 and copies == 3 * (8 - 2) and
      violated(durable) and short_blocks == 2
    violation: true
    chart: blocks

protocol: hadoop
cast: { workers: 6 }
settings: { placement: in-turn }
script:
  - { at_ms: 4000, do: restart, node: 1, keeps: nothing }
  - { at_ms: 4000, do: restart, node: 2, keeps: nothing }
  - { at_ms: 4000, do: restart, node: 3, keeps: nothing }
