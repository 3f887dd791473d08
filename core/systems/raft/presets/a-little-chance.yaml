preset:
  title: Randomized election timeouts
  description: >
    With randomized election timeouts, each server draws a new value between 500 and 530 ms every
    time. Split votes are still common, but eventually one candidate starts early enough to win.
  watch: Terms that end in a split vote, and the first term with a leader.
  chapter: timing
  position: 70
  expects: { violated: [], answered: 5 }
  point:
    control: election_max_ms
    at_ms: 2000
    sentence: >
      Random timeouts break the tie: after two split votes, server 3 times out early enough to
      collect a majority.
    proof: >
      not elected(round < 3) and rule(name = voted, round = 1) and rule(name = voted, round = 2) and
      first(rule(name = stand, round = 3)).node == 3 and elected(node = 3, round = 3, time_ms <=
      at_ms)
    chart: terms

protocol: raft
latency: { model: constant, ms: 20 }
settings: { election_min_ms: 500, election_max_ms: 530 }
