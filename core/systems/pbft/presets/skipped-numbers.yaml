preset:
  title: A sequence number above the high watermark
  description: >
    A Byzantine primary skips a million sequence numbers to exhaust them. Backups reject any number
    above the high watermark, so the request waits for a view change. The new primary starts at
    sequence number 1.
  watch: PRE-PREPAREs that no backup accepts, then sequence number 1 in view 1.
  chapter: byzantine
  position: 420
  expects: { violated: [], answered: 2, views: 1 }
  point:
    control: none
    at_ms: 70
    sentence: >
      The primary gives m1 a sequence number far above the high watermark. No backup votes for it,
      so a traitor cannot use up the numbers.
    proof: >
      delivered(kind = pre-prepare, round = 0, sequence > 1000000, time_ms > at_ms) and not
      sent(kind = prepare, round = 0) and rule(name = propose, node = 1, round = 1, sequence = 1)
    messages: pre-prepare

workload: { requests: 2, gap_ms: 100 }
script:
  - { do: corrupt, node: 0, behaviour: skipped-numbers, ahead: 1000000 }
