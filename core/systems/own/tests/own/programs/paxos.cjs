// Single-decree Paxos. Every server is proposer, acceptor and learner.
/* global setTimeout */
const node = require('quorumscope');
const state = node.disk.get('state') ?? { round: 0, promised: 0, accepted: 0 };
const save = (fields) => node.disk.set('state', Object.assign(state, fields));
let decision;

function vote(msg) {
  const { type, ballot, value } = msg.body;
  if (state.decided !== undefined) return node.send(msg.src, { type: 'decided', value: state.decided });
  if (ballot < state.promised) return node.send(msg.src, { type: 'rejected', round: Math.floor(state.promised / 100) });
  save(type === 'accept' ? { promised: ballot, accepted: ballot, value } : { promised: ballot });
  node.reply(msg, { accepted: state.accepted, value: state.value });
}

// The replies of a majority, or null after a random timeout.
function majority(body) {
  return new Promise((resolve) => {
    const replies = [];
    const count = (reply) => replies.push(reply) > node.ids.length / 2 && resolve(replies);
    for (const id of node.ids) node.rpc(id, body).then(count, () => {});
    setTimeout(() => resolve(null), 500 + 500 * Math.random());
  });
}

async function decide(proposal) {
  while (state.decided === undefined) {
    save({ round: state.round + 1 });
    const ballot = state.round * 100 + node.ids.indexOf(node.id);
    const promises = await majority({ type: 'prepare', ballot });
    if (!promises) continue;
    const value = promises.sort((a, b) => b.accepted - a.accepted)[0].value ?? proposal;
    if (!(await majority({ type: 'accept', ballot, value }))) continue;
    save({ decided: value });
    for (const peer of node.peers) node.send(peer, { type: 'decided', value });
  }
  return state.decided;
}

node.on('prepare', vote);
node.on('accept', vote);
node.on('rejected', (msg) => save({ round: Math.max(state.round, msg.body.round) }));
node.on('decided', (msg) => save({ decided: msg.body.value }));
node.on('propose', async (msg) => node.reply(msg, { value: await (decision ??= decide(msg.body.value)) }));
