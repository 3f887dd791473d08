preset:
  title: Message corruption, detected by checksum
  description: >
    The network corrupts 10 % of all messages. The receiver detects this by the checksum and
    discards the message, so corruption becomes an omission failure.
  watch: Corrupted messages are discarded on arrival; no wrong value is ever counted.
  chapter: omissions
  position: 160
  expects: { violated: [], answered: 5, drops: [corruption] }
  point:
    control: none
    at_ms: 280
    sentence: >
      The checksum exposes each corrupted vote, and the receiver discards it. So corruption is only
      an omission: no wrong value is counted.
    proof: >
      lost(reason = corruption, kind = prepare, time_ms <= at_ms) and lost(reason = corruption, kind
      = commit, time_ms <= at_ms) and not delivered(lie = true) and holds(agreement) and
      all_answered
    view: spacetime

script:
  - { do: omit, cause: corruption, per_mille: 100 }
