preset:
  title: Why there is a third phase
  description: >
    Only replica 0 has the first QC, and the next leader does not hear from it. With three phases,
    nobody is locked yet, so the leader need not wait for everybody: it has responsiveness.
  watch: >
    The result arrives at 1110 ms. With two phases, replica 0 is locked and refuses view 2, and it
    takes 3100 ms.
  chapter: omissions
  position: 100
  expects: { violated: [], answered: 1, views: 3, drops: [withheld] }
  point:
    control: phases
    at_ms: 35
    sentence: >
      Only replica 0 has the certificate (QC) for m1: its links are down. With three phases that is
      no lock yet, so it can still vote for the next leader.
    proof: >
      reached(name = certified, node = 0, round = 1, time_ms <= at_ms) and not delivered(kind =
      pre-commit, round = 1) and count(lost(kind = pre-commit, from = 0, round = 1)) == 3 and
      first(reached(name = locked)).round > 1 and sent(kind = prepare-vote, from = 0, to = 1, round
      = 2, time_ms > at_ms)
    nodes: [0, 1, 2]
    messages: pre-commit

protocol: hotstuff
latency: { model: constant, ms: 10 }
workload: { requests: 1 }
settings: { variant: basic }
script:
  - { do: cut, from: 0, kinds: [pre-commit, commit], until_ms: 500 }
  - { do: cut, from: 0, kinds: [timeout, new-view], until_ms: 2000 }
  - { do: corrupt, node: 3, behaviour: withhold, kinds: [prepare-vote] }
