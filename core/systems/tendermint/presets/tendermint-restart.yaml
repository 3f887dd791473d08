preset:
  title: A lock survives a restart
  description: >
    Only validator 0 decides m1, and the other two that are locked on it restart. Their locks are on
    stable storage, so they still refuse m2.
  watch: Validators 2 and 3 restart at 100 ms, and keep their locks.
  chapter: crashes
  position: 70
  expects: { violated: [], answered: 2 }
  point:
    control: broken
    at_ms: 735
    sentence: >
      Validators 2 and 3 have restarted, but their locks on m1 are on stable storage. They still
      refuse m2, which protects validator 0's decision.
    proof: >
      count(fault(name = restart, time_ms < at_ms)) == 2 and count(rule(name = refuse, node >= 2,
      node <= 3, time_ms > 100, time_ms <= at_ms)) == 2 and rule(name = decide, node = 0, time_ms <
      100) and holds(agreement)
    nodes: [0, 1, 2, 3]

protocol: tendermint
latency: { model: constant, ms: 10 }
workload: { requests: 1 }
settings: { gossip_ms: 3000 }
clients: 2
script:
  - { do: cut, from: 4, to: 1, until_ms: 1 }
  - { do: cut, from: 0, to: 1 }
  - { do: cut, from: 0, to: 2, kinds: [precommit] }
  - { do: cut, from: 0, to: 3, kinds: [precommit] }
  - { at_ms: 100, do: restart, node: 2 }
  - { at_ms: 100, do: restart, node: 3 }
