preset:
  title: Pull gossip
  description: >
    In each round of anti-entropy, every node asks a random peer for its state. Once most nodes have
    the update, almost every such call finds it.
  watch: The curve ends abruptly, without the long tail of push.
  chapter: normal
  position: 20
  expects: { violated: [], answered: 0 }
  point:
    control: spread
    at_ms: 1995
    sentence: >
      With pull, every node that lacks the update asks for it. Once most peers have it, nearly every
      such call succeeds, so the end comes fast.
    proof: >
      messages(push) == 0 and messages(pull) > 0 and count(reached(name = merged, time_ms <= 1400))
      > 0.7 * servers and count(reached(name = merged, time_ms <= at_ms)) == servers - 1

protocol: gossip
seed: 6
nodes: 64
latency: { model: uniform, min_ms: 60, max_ms: 90 }
settings: { spread: pull }
until_ms: 12000
