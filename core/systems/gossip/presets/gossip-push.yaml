preset:
  title: Push gossip
  description: >
    One of 64 nodes has an update. In each round of anti-entropy, every node pushes its state to a
    random peer.
  watch: The number of infected nodes doubles at first; the last few take longest.
  chapter: normal
  position: 10
  counterpart: gossip-rumour
  expects: { violated: [], answered: 0 }
  point:
    control: spread

protocol: gossip
seed: 7
nodes: 64
latency: { model: uniform, min_ms: 60, max_ms: 90 }
settings: { spread: push }
until_ms: 12000
