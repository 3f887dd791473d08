# The loss costs no vote, so there is room for a user's traitor or crash. It spares the first two
# proposers, whom the occasions of Byzantine behaviours need, and begins early enough to strike
# with their two clients too.
preset:
  title: The next proposer takes over
  description: >
    Tendermint has a rotating leader. The proposal of validator 2 is lost, so its round ends in
    votes for nil. The next round has the next proposer, and takes the same steps as any other.
  watch: Validator 3 proposes m3 at 1870 ms, in round 1.
  chapter: omissions
  position: 40
  expects: { violated: [], answered: 5, drops: [router-queue-overflow] }
  point:
    control: propose_timeout_ms

protocol: tendermint
latency: { model: constant, ms: 40 }
script:
  - { at_ms: 600, do: omit, node: 2, kinds: [proposal], until_ms: 2000 }
