preset:
  title: All replicas lose their stable storage
  description: >
    All four replicas restart with empty disks. None is Byzantine, but every committed request is
    lost. Sequence numbers are reused for other requests, which violates agreement.
  watch: >
    The same sequence number commits twice: before the restart and after it.
  chapter: beyond-the-bound
  position: 580
  counterpart: empty-disk
  expects: { violated: [agreement, prepared-uniqueness], answered: 5 }
  point:
    control: none
    at_ms: 2380
    sentence: >
      All replicas have lost their disks, so nobody remembers that m1 was number 1. They give that
      number to m3, which violates agreement.
    proof: >
      distinct(rolled_back(time_ms <= at_ms).node) == servers and count(executed(sequence = 1,
      time_ms < 1200)) == servers and count(executed(sequence = 1, time_ms > 1200, time_ms <=
      at_ms)) == servers and response(number = 3, time_ms > 1200, time_ms <= at_ms) and
      violated(agreement).time_ms <= at_ms
    violation: true

script:
  - { at_ms: 1200, do: restart, node: 0, keeps: nothing }
  - { at_ms: 1200, do: restart, node: 1, keeps: nothing }
  - { at_ms: 1200, do: restart, node: 2, keeps: nothing }
  - { at_ms: 1200, do: restart, node: 3, keeps: nothing }
