preset:
  title: >
    FLP: a run that never decides
  description: >
    No process crashes and no message is lost, but four messages per round arrive 20 ms late. This
    schedule preserves bivalence: after every round, both 0 and 1 can still be decided. It
    illustrates the FLP impossibility result.
  watch: Two processes hold 1 and one holds 0, round after round.
  chapter: timing
  position: 20
  expects: { violated: [], answered: 0 }
  point:
    control: coin
    chart: rounds

protocol: vote
until_ms: 10000
latency: { model: constant, ms: 10 }
script:
  - { do: slow, from: 0, to: 1, kinds: [report-0, report-1], extra_ms: 20 }
  - { do: slow, from: 1, to: 2, kinds: [report-0, report-1], extra_ms: 20 }
  - { do: slow, from: 0, to: 2, kinds: [propose-0, propose-1, propose-none], extra_ms: 20 }
  - { do: slow, from: 1, to: 0, kinds: [propose-0, propose-1, propose-none], extra_ms: 20 }
