preset:
  title: Timeouts grow until they suffice
  description: >
    A message takes 600 ms, but the validators wait only 400 ms for a proposal. Each round adds 50
    ms to that timeout, until a proposal arrives in time.
  watch: Round 5 decides. With a timeout increment of 0, no round does.
  chapter: timing
  position: 100
  expects: { violated: [], answered: 1 }
  point:
    control: timeout_step_ms
    at_ms: 11600
    sentence: >
      A proposal takes 600 ms, and every failed round adds 50 ms to the timeout. In round 5 all
      validators get it in time, and prevote for it.
    proof: >
      delivered(kind = proposal, latency_ms = 600) and first(rule(name = propose-timeout, round =
      1)).time_ms - first(entered(round = 1)).time_ms == 400 + 50 and rule(name = propose-timeout,
      round = 4) and not rule(name = propose-timeout, round = 5) and count(rule(name = prevote,
      round = 5, time_ms <= at_ms)) == 4
    nodes: [0, 1, 2, 3]
    messages: prevote

protocol: tendermint
latency: { model: constant, ms: 600 }
workload: { requests: 1 }
settings: { gossip_ms: 3000 }
