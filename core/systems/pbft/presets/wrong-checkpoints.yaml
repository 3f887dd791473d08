preset:
  title: >
    No stable checkpoint: the service stalls
  description: >
    Two Byzantine replicas of four send a wrong digest in every CHECKPOINT. No digest gets three
    votes, so no checkpoint becomes stable and the watermarks never advance. The service stalls when
    its window of four sequence numbers is full.
  watch: Exactly four requests complete, and then none.
  chapter: beyond-the-bound
  position: 540
  expects: { violated: [], answered: 4 }
  point:
    control: "window:2..10"
    at_ms: 1500
    sentence: >
      Two traitors send wrong digests, so the honest replicas get no stable checkpoint. Their window
      of 4 numbers is full, and m5 is stuck.
    proof: >
      byzantine == 2 and delivered(kind = checkpoint, from = 2, lie = true) and delivered(kind =
      checkpoint, from = 3, lie = true) and not rule(name = stable, node < 2) and
      scenario("settings.window") == 4 and executed(sequence = 4, time_ms <= at_ms) and not
      executed(sequence > 4) and request(number = 5, time_ms <= at_ms) and not response(number = 5)

workload: { requests: 10, gap_ms: 100 }
settings: { checkpoint_interval: 2, window: 4 }
script:
  - { do: corrupt, node: 2, behaviour: lying-checkpoint }
  - { do: corrupt, node: 3, behaviour: lying-checkpoint }
