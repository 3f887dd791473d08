preset:
  title: Clock drift causes clock skew
  description: >
    All clocks start on time and are never synchronized. With clock drift, one gains 1 ms per second
    and another loses as much. After a minute their difference, the clock skew, is 120 ms.
  watch: Two clocks drift away from true time in opposite directions.
  chapter: timing
  position: 20
  expects: { violated: [], answered: 0 }
  point:
    control: drift.ppm

protocol: clocks
cast: { servers: 1, nodes: 2 }
until_ms: 60000
settings: { mode: none, spread_ms: 0 }
script:
  - { do: drift, node: 1, ppm: 1000 }
  - { do: drift, node: 2, ppm: -1000 }
