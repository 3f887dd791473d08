preset:
  title: Chained HotStuff
  description: >
    Each leader proposes a chain of blocks. Votes go to it alone, and it sends them on as a quorum
    certificate (QC) inside its next proposal. A block is committed once it heads a three-chain.
  watch: >
    A request is followed by three empty blocks, which only carry QCs. Then the next replica leads.
  chapter: normal
  position: 40
  expects: { violated: [], answered: 5, views: 21 }
  point:
    control: variant
    at_ms: 450
    sentence: >
      Each block carries the quorum certificate of its parent. Three empty blocks follow m1 only to
      carry these, and the third commits it.
    proof: >
      count(sent(kind = proposal, time_ms <= at_ms)) == 4 and count(request(time_ms <= at_ms)) == 1
      and count(rule(name = chain, sequence = 1, time_ms <= at_ms)) == 4 and first(executed).time_ms
      == first(sent(kind = proposal, round = 4)).time_ms
    nodes: [0, 1, 2, 3]

protocol: hotstuff
