preset:
  title: Message corruption without a checksum
  description: >
    All messages of one backup are corrupted, and no checksum detects it. Undetected corruption is a
    Byzantine failure. pBFT tolerates one: the corrupted votes never reach a quorum.
  watch: >
    Votes for digests that nobody proposed: they never reach a quorum.
  chapter: omissions
  position: 170
  expects: { violated: [], answered: 5, views: 0 }
  point:
    control: "quorum:3..4"
    at_ms: 122
    sentence: >
      With no checksum, replica 3's corrupted votes look like lies. They match no other vote, and
      the 3 intact ones are a quorum.
    proof: >
      scenario("script.0.checksum") == false and scenario("script.0.node") == 3 and not lost and
      count(delivered(kind = prepare, from = 3, sequence = 1, time_ms > at_ms)) == 3 and
      count(reached(name = prepared, sequence = 1, votes = 3)) == servers and reached(name =
      prepared, node = 0).time_ms == delivered(kind = prepare, from = 1, to = 0).time_ms and
      reached(name = prepared, node = 1).time_ms > delivered(kind = prepare, from = 3, to =
      1).time_ms and all_answered and holds(agreement)
    nodes: [3]

script:
  - { do: omit, node: 3, cause: corruption, checksum: false }
