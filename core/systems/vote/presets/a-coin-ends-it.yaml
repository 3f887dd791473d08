preset:
  title: >
    Ben-Or's algorithm: randomized consensus
  description: >
    The same four links stay slow. In Ben-Or's algorithm, a process that receives only PROPOSE(?)
    tosses a coin for its next value. FLP covers only deterministic algorithms: this one terminates
    with probability 1.
  watch: The coin tosses, and how many rounds a decision takes.
  chapter: timing
  position: 40
  expects: { violated: [], answered: 0 }
  point:
    control: coin
    at_ms: 20
    sentence: >
      Process 0 gets no proposed value, so it tosses a coin: 1, like the others. Chance breaks the
      split that the slow links had preserved.
    proof: >
      rule(name = toss, node = 0, time_ms <= at_ms) and count(sent(kind = report-1, round = 2,
      time_ms <= at_ms)) == servers and faults(slow) == 4 and not healed and decided == servers
    nodes: [0]

protocol: vote
until_ms: 10000
latency: { model: constant, ms: 10 }
settings: { coin: true }
script:
  - { do: slow, from: 0, to: 1, kinds: [report-0, report-1], extra_ms: 20 }
  - { do: slow, from: 1, to: 2, kinds: [report-0, report-1], extra_ms: 20 }
  - { do: slow, from: 0, to: 2, kinds: [propose-0, propose-1, propose-none], extra_ms: 20 }
  - { do: slow, from: 1, to: 0, kinds: [propose-0, propose-1, propose-none], extra_ms: 20 }
