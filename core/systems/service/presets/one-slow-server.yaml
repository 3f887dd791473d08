preset:
  title: Round robin with one slow server
  description: >
    Round robin gives each of three servers 10 requests per second, but one of them can handle only
    2. Its queue grows, so clients time out after 400 ms and retry. The slow server then works on
    abandoned requests, which no client waits for.
  watch: The queue of server 3, and the retries. The least-loaded policy keeps that queue short.
  chapter: timing
  position: 50
  expects: { violated: [done-once], answered: { min: 240, max: 299 }, views: 0 }
  point:
    control: policy
    at_ms: 3020
    sentence: >
      Round robin gives slow server 3 an equal share. Its queue grows, and it works on requests that
      have already timed out.
    proof: >
      scenario("settings.policy") == "round-robin" and near(count(delivered(kind = dispatch, to =
      3)), count(delivered(kind = dispatch, to = 1)), 1) and count(delivered(kind = dispatch, to =
      3, time_ms <= at_ms)) - count(rule(name = worked, node = 3, time_ms <= at_ms)) > 20 and
      count(delivered(kind = dispatch, to = 1, time_ms <= at_ms)) - count(rule(name = worked, node =
      1, time_ms <= at_ms)) < 2 and failure(time_ms <= at_ms) and wasted > 20

protocol: service
cast: { servers: 3 }
latency: { model: constant, ms: 50 }
workload: { requests: 75, arrivals: even, rate_per_s: 30, work_ms: 50 }
settings: { speeds_per_mille: [1000, 1000, 100], timeout_ms: 400, attempts: 2 }
until_ms: 12000
