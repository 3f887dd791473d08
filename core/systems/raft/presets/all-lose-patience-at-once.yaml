preset:
  title: >
    Split vote: identical election timeouts
  description: >
    Every election timeout is exactly 500 ms. All servers become candidates at once, and each votes
    for itself. This split vote repeats in every term, so no leader is ever elected.
  watch: Five candidates in every term, with one vote each.
  chapter: timing
  position: 60
  expects: { violated: [], answered: 0 }
  point:
    control: election_max_ms
    at_ms: 2900
    sentence: >
      With identical timeouts, all servers become candidates at once and vote for themselves. This
      split vote repeats in every term.
    proof: >
      scenario("settings.election_min_ms") == scenario("settings.election_max_ms") and
      count(rule(name = stand)) == servers * distinct(rule(name = stand).time_ms) and not rule(name
      = vote) and not elected
    chart: terms

protocol: raft
latency: { model: constant, ms: 20 }
settings: { election_min_ms: 500, election_max_ms: 500 }
