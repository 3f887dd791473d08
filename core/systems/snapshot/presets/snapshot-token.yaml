preset:
  title: The token is in the channel
  description: >
    Two nodes pass a single token, here $1, as in the first example of Chandy and Lamport's paper.
    Both record that they do not have it. Only the channel state shows that it still exists.
  watch: Both recorded balances are $0.
  chapter: normal
  position: 30
  expects: { violated: [], answered: 0 }
  point:
    control: algorithm
    at_ms: 25
    sentence: >
      Both nodes record that they do not have the token, here $1. Only the channel state shows that
      it still exists.
    proof: >
      total == 1 and recorded_total == 1 and recorded_in_channels == 1 and count(reached(name =
      complete, time_ms <= at_ms)) == servers

protocol: snapshot
latency: { model: constant, ms: 10 }
nodes: 2
settings: { balances: [1, 0], transfers: 0, snapshot_ms: 0 }
script:
  - { at_ms: 0, do: transfer, node: 0, to: 1, amount: 1 }
  - { at_ms: 5, do: snapshot, node: 1 }
