preset:
  title: A heartbeat timeout of 630 seconds
  description: >
    A DataNode crashes. With the default heartbeat timeout of HDFS, the NameNode declares it dead
    after 10.5 minutes. A long timeout delays recovery; a short one risks false positives.
  watch: For ten minutes, three DataNodes only send heartbeats.
  chapter: timing
  position: 300
  expects: { violated: [], answered: 1, views: { max: 2 } }
  point:
    control: dead_after_ms
    at_ms: 600000
    sentence: >
      HDFS waits 630 s before it declares DataNode 1 dead. That avoids false positives, but the job
      stalls for ten minutes on one map task.
    proof: >
      scenario("settings.dead_after_ms") == 630000 and first(suspected(peer = 1)).time_ms > at_ms
      and count(rule(name = mapped, time_ms < 6000)) == 7 and count(rule(name = mapped, time_ms >
      630000)) == 1

protocol: hadoop
settings: { heartbeat_ms: 3000, dead_after_ms: 630000 }
script:
  - { at_ms: 3400, do: crash, node: 1 }
until_ms: 700000
