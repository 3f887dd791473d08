// The picture at the head of each system's page in docs/systems/.

/** A preset of each system, and the second of its run to show. */
const INSTANTS = {
  armies: ['armies-all-arrive', 0.1],
  broadcast: ['broadcast-causal', 0.045],
  cache: ['hit-miss-stale', 2.223],
  chord: ['chord-lookup', 0.06],
  clocks: ['drift-and-resync', 4.31],
  commit: ['commit-blocked', 0.265],
  detector: ['crashed-or-slow', 1.63],
  election: ['election-bully', 0.015],
  generals: ['four-generals-liar', 0.12],
  gossip: ['gossip-push', 1.42],
  hadoop: ['fifteen-words', 1.45],
  hotstuff: ['hotstuff-pipeline', 0.088],
  logical: ['named-events', 0.058],
  mutex: ['mutex-contention', 0.06],
  nakamoto: ['nakamoto-double-spend', 0.65],
  paxos: ['paxos-adopt', 0.125],
  own: ['own-set', 0.36],
  pbft: ['normal-case', 0.124],
  raft: ['leaders-of-two-terms', 2.985],
  service: ['one-slow-server', 5.48],
  snapshot: ['snapshot-in-flight', 0.019],
  store: ['write-then-read', 0.3],
  tendermint: ['tendermint-lock', 0.735],
  vote: ['a-vote', 0.085],
};

/** @type {Record<string, import('./run.mjs').Picture>} */
export const PICTURES = Object.fromEntries(Object.entries(INSTANTS).map(([system, [preset, second]]) => [
  `system-${system}`,
  { path: `?embed=1&protocol=${system}&preset=${preset}&t=${second}&controls=0&hide=home`, width: 880, height: 540 },
]));
