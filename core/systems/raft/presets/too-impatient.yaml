preset:
  title: Election timeout too short for the network
  description: >
    Heartbeats take up to 600 ms to arrive, and the election timeout is 400 to 800 ms. Followers
    time out although the leader is alive, and start needless elections.
  watch: Leaders are deposed again and again. Liveness suffers, but no committed entry is lost.
  chapter: timing
  position: 80
  expects: { violated: [], answered: { max: 5 } }
  point:
    control: latency
    at_ms: 5000
    sentence: >
      Messages take about as long as the election timeout. Most elections fail, and a winner is
      deposed before its first commit.
    proof: >
      faults == 0 and max(delivered.latency_ms) > 400 and count(elected(time_ms <= at_ms)) == 2 and
      max(rule(name = stand, time_ms <= at_ms).round) == 9 and not rule(name = commit, time_ms <=
      at_ms)
    chart: terms

protocol: raft
latency: { model: uniform, min_ms: 100, max_ms: 600 }
until_ms: 20000
