preset:
  title: A straggler delays the job
  description: >
    One DataNode is a straggler: it runs at a fifth of normal speed. It still sends heartbeats, so
    its tasks are not reassigned, and the whole job waits for it.
  watch: Three DataNodes are idle while the straggler works.
  chapter: timing
  position: 110
  expects: { violated: [], answered: 1, views: { max: 2 } }
  point:
    control: backups
    at_ms: 13205
    sentence: >
      DataNode 1 is slow but still sends heartbeats, so it keeps its tasks. The whole job waits for
      this straggler.
    proof: >
      fault(name = weaken) and not suspected and attempts_again == 0 and last(rule(name =
      mapped)).node == 1 and last(rule(name = reduced)).node == 1 and delivered(kind = heartbeat,
      from = 1, time_ms > 12000)
    chart: tasks

protocol: hadoop
script:
  - { do: weaken, node: 1, per_mille: 200 }
