preset:
  title: Read one, write all (ROWA)
  description: >
    Read one, write all: each write waits for all three replicas (W = 3), so a read needs only one
    (R = 1). Then one replica crashes. Reads continue, but every write times out.
  watch: One crashed replica makes every write fail.
  chapter: beyond-the-bound
  position: 50
  expects: { violated: [], answered: { min: 10, max: 35 }, views: 0, drops: [crashed] }
  point:
    control: w
    at_ms: 2081
    sentence: >
      With W = 3, a write needs every replica. Once one has crashed, all writes time out, while
      reads with R = 1 still succeed.
    proof: >
      down == 1 and failure(read = false) and not failure(read = true) and not response(read =
      false, time_ms > 1100) and response(read = true, time_ms > 2000) and scenario("settings.w") ==
      3 and scenario("settings.r") == 1

protocol: store
clients: 3
settings: { r: 1, w: 3 }
workload: { requests: 12, gap_ms: 50 }
script:
  - { at_ms: 1000, do: crash, node: 2 }
