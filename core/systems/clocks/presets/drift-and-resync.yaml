preset:
  title: Drifting clocks need regular synchronization
  description: >
    Three clocks start behind and run 4 to 10 % too slow, a clock drift far beyond that of real
    quartz. Once a second, each node asks the time server and sets its clock by Cristian's
    algorithm: the reply's timestamp plus half the round-trip time.
  watch: Each clock jumps to within its error bound, then falls behind again.
  chapter: timing
  position: 10
  expects: { violated: [], answered: 0 }
  point:
    control: period_ms
    chart: offsets

protocol: clocks
cast: { servers: 1, nodes: 3 }
until_ms: 6000
script:
  - { do: drift, node: 1, ppm: -40000 }
  - { do: drift, node: 2, ppm: -70000 }
  - { do: drift, node: 3, ppm: -100000 }
