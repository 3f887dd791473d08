preset:
  title: A thousand nodes
  description: >
    Push-pull anti-entropy spreads one update to 1,000 nodes, although each makes only one call in a
    round.
  watch: About eight rounds are enough.
  chapter: normal
  position: 30
  expects: { violated: [], answered: 0 }
  point:
    control: n
    at_ms: 1795
    sentence: >
      The update spreads exponentially, so 8 rounds reach a thousand nodes, although each makes only
      one call per round.
    proof: >
      servers == 1000 and rounds == 8 and count(reached(name = merged, time_ms <= at_ms)) == servers
      - 1 and count(reached(name = merged, time_ms <= 1000)) > 9 * count(reached(name = merged,
      time_ms <= 600)) and count(rule(name = random-call, time_ms <= at_ms)) == 8 * servers

protocol: gossip
nodes: 1000
latency: { model: uniform, min_ms: 60, max_ms: 90 }
settings: { spread: push-pull }
until_ms: 2400
