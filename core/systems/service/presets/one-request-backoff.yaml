preset:
  title: Exponential backoff of one request
  description: >
    The server receives nothing for 800 ms. After each timeout the client waits twice as long before
    it retries: 100, 200, then 400 ms.
  watch: The gaps between the four attempts grow.
  chapter: omissions
  position: 470
  expects: { violated: [], answered: 1, views: 0 }
  point:
    control: "backoff_ms:0..200"
    at_ms: 1050
    sentence: >
      The wait before a retry doubles: 100, 200, then 400 ms. So four attempts outlast the outage,
      and the last one succeeds.
    proof: >
      nth(sent(kind = request), 2).time_ms - nth(sent(kind = request), 1).time_ms == 100 + 100 and
      nth(sent(kind = request), 3).time_ms - nth(sent(kind = request), 2).time_ms == 100 + 200 and
      nth(sent(kind = request), 4).time_ms - nth(sent(kind = request), 3).time_ms == 100 + 400 and
      messages(request) == 4 and answered == 1
    view: spacetime

protocol: service
cast: { servers: 1, clients: 1 }
latency: { model: constant, ms: 10 }
workload: { requests: 1 }
settings: { timeout_ms: 100, attempts: 4, backoff_ms: 100 }
script:
  - { until_ms: 800, do: omit, node: 1, direction: receive }
