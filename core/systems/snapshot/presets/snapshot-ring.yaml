preset:
  title: A snapshot on a ring
  description: >
    Each of four nodes has a channel only to the next. The marker of the Chandy-Lamport snapshot
    travels around the ring, so it takes four message delays.
  watch: Node 0 records its one incoming channel until the marker returns.
  chapter: normal
  position: 70
  expects: { violated: [], answered: 0 }
  point:
    control: topology
    at_ms: 40
    sentence: >
      On a ring, the marker must visit each node in turn. Node 0 records its incoming channel until
      the marker returns, and so catches the $10.
    proof: >
      scenario("settings.topology") == "ring" and messages(marker) == servers and reached(name =
      in-channel, node = 0) and recorded_in_channels == 10 and delivered(kind = marker, from = 3, to
      = 0, time_ms = at_ms) and reached(name = complete, node = 0, time_ms = at_ms)
    view: spacetime

protocol: snapshot
latency: { model: constant, ms: 10 }
nodes: 4
settings: { topology: ring, transfers: 0, snapshot_ms: 0 }
script:
  - { at_ms: 0, do: snapshot, node: 0 }
  - { at_ms: 25, do: transfer, node: 3, to: 0, amount: 10 }
