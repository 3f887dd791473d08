// A log of Paxos instances without a leader. Each server proposes its waiting requests as one batch.
const node = require('quorumscope');
const TIMEOUT = 150;

const [store, waiting, log, slots] = [new Map(), new Map(), [], {}];
let round = node.disk.get('round') ?? 0;
let isBusy = false;

const sleep = (ms) => new Promise((resolve) => { setTimeout(resolve, ms); });
const load = (slot) => (slots[slot] ??= node.disk.get(`s${slot}`) ?? { promised: 0, ballot: 0 });
const save = (slot, fields) => node.disk.set(`s${slot}`, Object.assign(load(slot), fields));

function execute({ type, key, value, from, to }) {
  if (type !== 'write' && !store.has(key)) return { type: 'error', code: 20 };
  if (type === 'read') return { value: store.get(key) };
  if (type === 'cas' && store.get(key) !== from) return { type: 'error', code: 22 };
  store.set(key, type === 'cas' ? to : value);
  return {};
}

function learn(slot, batch) {
  if (slot !== log.length) return;
  log.push(batch);
  for (const [id, body] of batch) {
    const result = execute(body);
    if (waiting.has(id)) node.reply(waiting.get(id), result);
    waiting.delete(id);
  }
}

node.on('chosen', ({ body }) => learn(body.slot, body.batch));

node.on('prepare', (msg) => {
  const { slot, ballot } = msg.body;
  const state = load(slot);
  if (slot < log.length) return node.reply(msg, { known: log.slice(slot) });
  if (ballot < state.promised) return node.reply(msg, { higher: state.promised });
  save(slot, { promised: ballot });
  node.reply(msg, { ok: true, ballot: state.ballot, batch: state.batch });
});

node.on('accept', (msg) => {
  const { slot, ballot, batch } = msg.body;
  const { promised } = load(slot);
  if (ballot < promised) return node.reply(msg, { higher: promised });
  save(slot, { promised: ballot, ballot, batch });
  node.reply(msg, { ok: true });
});

// The replies of a majority, or nothing after a refusal or the timeout.
const majority = (body) => new Promise((resolve) => {
  const votes = [];
  const count = (reply) => {
    reply.known?.forEach((batch, offset) => learn(body.slot + offset, batch));
    if (reply.higher) round = Math.max(round, Math.floor(reply.higher / 32));
    if (!reply.ok) resolve();
    else if (votes.push(reply) > node.ids.length / 2) resolve([...votes]);
  };
  setTimeout(resolve, TIMEOUT);
  for (const id of node.ids) node.rpc(id, body, TIMEOUT).then(count, () => {});
});

async function propose() {
  const [slot, ballot] = [log.length, ++round * 32 + node.ids.indexOf(node.id)];
  node.disk.set('round', round);
  const own = [...waiting].map(([id, msg]) => [id, msg.body]);
  const promises = await majority({ type: 'prepare', slot, ballot });
  if (!promises) return false;
  const batch = promises.sort((a, b) => b.ballot - a.ballot)[0].batch ?? own;
  if (!(await majority({ type: 'accept', slot, ballot, batch }))) return false;
  for (const peer of node.peers) node.send(peer, { type: 'chosen', slot, batch });
  learn(slot, batch);
  return true;
}

for (const type of ['read', 'write', 'cas']) {
  node.on(type, async (msg) => {
    waiting.set(`${msg.src}:${msg.body.msg_id}`, msg);
    if (isBusy) return;
    isBusy = true;
    while (waiting.size > 0) if (!(await propose())) await sleep(20 + Math.random() * 100);
    isBusy = false;
  });
}
