preset:
  title: A Byzantine client forces view changes
  description: >
    A Byzantine client authenticates its requests so that replicas 1 and 2 cannot verify them. They
    reject the honest primary's PRE-PREPARE, and later requests wait for a view change each time.
    Safety holds, but the honest client is served slowly.
  watch: Rejected PRE-PREPAREs, and honest primaries that are replaced.
  chapter: byzantine
  position: 490
  expects: { violated: [], answered: 3, views: { min: 1, max: 100 } }
  point:
    control: view_timeout_ms
    at_ms: 600
    sentence: >
      Replicas 1 and 2 cannot verify client 4's request, and refuse to vote for it. That blocks the
      log, so an honest primary will be replaced.
    proof: >
      scenario("script.0.node") == 4 and rule(name = unproved, node = 1, sequence = 2, time_ms <=
      at_ms) and rule(name = unproved, node = 2, sequence = 2, time_ms <= at_ms) and rule(name =
      propose, sequence = 3, time_ms <= at_ms) and first(executed(sequence > 1)).time_ms >
      first(entered(round = 1)).time_ms and entered(round = 1, time_ms > at_ms) and actions == 1

clients: 2
workload: { requests: 3, gap_ms: 100 }
script:
  - { do: corrupt, node: 4, behaviour: unverifiable }
until_ms: 10000
