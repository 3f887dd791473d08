const node = require('quorumscope');
const TIMEOUT = 100;

// CASPaxos on the whole store. The state keeps the last batch of each server, so a retry applies it once.
const EMPTY = { ballot: 0, state: { values: {}, last: {} } };
const queue = [];
let highest = 0;

/** @param {{ ballot: number, state?: object }} request */
function vote({ ballot, state }) {
  const promised = node.disk.get('promised') ?? 0;
  if (ballot < promised) return { promised };
  node.disk.set('promised', ballot);
  if (!state) return { accepted: node.disk.get('accepted') ?? EMPTY };
  node.disk.set('accepted', { ballot, state });
  return {};
}

/** @param {{ type: string, ballot: number, state?: object }} request */
const majority = (request) => new Promise((resolve, reject) => {
  const votes = [];
  const count = (reply) => {
    highest = Math.max(highest, reply.promised ?? 0);
    if (reply.promised) reject(new Error('preempted'));
    else if (votes.push(reply) > node.ids.length / 2) resolve(votes);
  };
  count(vote(request));
  for (const peer of node.peers) node.rpc(peer, request, TIMEOUT).then(count, reject);
});

/** @type {(values: Record<number, number>, request: Record<string, any>) => object} */
function apply(values, { type, key, value, from, to }) {
  if (type !== 'write' && !(key in values)) return { type: 'error', code: 20 };
  if (type === 'read') return { value: values[key] };
  if (type === 'cas' && values[key] !== from) return { type: 'error', code: 22 };
  values[key] = value ?? to;
  return {};
}

/** @param {{ id?: number, requests: { body: object }[] }} batch */
async function propose(batch) {
  const round = Math.floor(Math.max(highest, node.disk.get('promised') ?? 0) / 100) + 1;
  const ballot = round * 100 + node.ids.indexOf(node.id);
  batch.id ??= ballot;
  const votes = await majority({ type: 'prepare', ballot });
  const { state } = votes.map((it) => it.accepted).reduce((a, b) => (a.ballot > b.ballot ? a : b));
  const [values, last] = [{ ...state.values }, { ...state.last }];
  if (last[node.id]?.id !== batch.id) {
    last[node.id] = { id: batch.id, replies: batch.requests.map((msg) => apply(values, msg.body)) };
  }
  await majority({ type: 'accept', ballot, state: { values, last } });
  return last[node.id].replies;
}

/** @param {{ id?: number, requests: { body: object }[] }} batch */
function serve(batch = { requests: [...queue] }) {
  propose(batch).then((replies) => {
    for (const reply of replies) node.reply(queue.shift(), reply);
    if (queue.length > 0) serve();
  }, () => setTimeout(() => serve(batch), 50 + Math.random() * 250));
}

for (const type of ['prepare', 'accept']) node.on(type, (msg) => node.reply(msg, vote(msg.body)));
for (const type of ['read', 'write', 'cas']) {
  node.on(type, (msg) => {
    if (queue.push(msg) === 1) serve();
  });
}
