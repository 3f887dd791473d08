// Raft without snapshots. Every request, a read too, is an entry of the log.
const node = require('quorumscope');
const TIMEOUT = 150;
const { disk } = node;

let term = disk.get('term') ?? 0;
let votedFor = disk.get('vote') ?? null;
const log = Array.from({ length: disk.get('length') ?? 0 }, (_, index) => disk.get(index));
let [role, leader, commit, applied, timer] = ['follower', null, 0, 0, null];
let [votes, next, match] = [new Set(), {}, {}];
const [store, results, waiting] = [new Map(), new Map(), new Map()];

const isMajority = (count) => count > node.ids.length / 2;
const termAt = (length) => log[length - 1]?.term ?? 0;

function save(newTerm, vote) {
  [term, votedFor] = [newTerm, vote];
  disk.set('term', term);
  disk.set('vote', votedFor);
}

function put(index, entry) {
  log.length = index;
  log.push(entry);
  disk.set(index, entry);
  disk.set('length', log.length);
}

function become(newRole) {
  role = newRole;
  node.show({ role, term });
}

function resetTimer() {
  clearTimeout(timer);
  timer = setTimeout(campaign, TIMEOUT + Math.random() * TIMEOUT);
}

function campaign() {
  resetTimer();
  if (role === 'leader') return;
  save(term + 1, node.id);
  [leader, votes] = [null, new Set([node.id])];
  become('candidate');
  for (const peer of node.peers) node.send(peer, { type: 'vote', term, length: log.length, last: termAt(log.length) });
}

function handle(type, handler) {
  node.on(type, ({ src, body }) => {
    if (body.term > term) {
      save(body.term, null);
      leader = null;
      become('follower');
    }
    handler(src, body);
  });
}

handle('vote', (src, body) => {
  const last = termAt(log.length);
  const isUpToDate = body.last > last || (body.last === last && body.length >= log.length);
  const isFree = votedFor === null || votedFor === src;
  const granted = body.term === term && isFree && isUpToDate;
  if (granted) {
    save(term, src);
    resetTimer();
  }
  node.send(src, { type: 'voted', term, granted });
});

handle('voted', (src, body) => {
  if (role !== 'candidate' || body.term !== term || !body.granted) return;
  if (!isMajority(votes.add(src).size)) return;
  become('leader');
  leader = node.id;
  next = Object.fromEntries(node.peers.map((peer) => [peer, log.length]));
  match = {};
  node.peers.forEach(replicate);
});

function replicate(peer) {
  const from = next[peer];
  node.send(peer, { type: 'append', term, from, before: termAt(from), entries: log.slice(from), commit });
}

handle('append', (src, body) => {
  const refuse = (from) => node.send(src, { type: 'appended', term, ok: false, length: from });
  if (body.term < term) return refuse(0);
  if (role !== 'follower') become('follower');
  leader = src;
  resetTimer();
  if (body.from > log.length || termAt(body.from) !== body.before) return refuse(commit);
  body.entries.forEach((entry, offset) => {
    const index = body.from + offset;
    if (log[index]?.term !== entry.term) put(index, entry);
  });
  const length = body.from + body.entries.length;
  node.send(src, { type: 'appended', term, ok: true, length });
  commitUpTo(Math.min(body.commit, length));
});

handle('appended', (src, body) => {
  if (role !== 'leader' || body.term !== term) return;
  if (!body.ok) {
    next[src] = Math.min(body.length, log.length);
    return;
  }
  next[src] = match[src] = Math.max(match[src] ?? 0, body.length);
  const copies = 1 + Object.values(match).filter((it) => it >= body.length).length;
  if (isMajority(copies) && termAt(body.length) === term) commitUpTo(body.length);
});

function execute({ type, key, value, from, to }) {
  if (type !== 'write' && !store.has(key)) return { type: 'error', code: 20 };
  if (type === 'read') return { value: store.get(key) };
  if (type === 'cas' && store.get(key) !== from) return { type: 'error', code: 22 };
  store.set(key, value ?? to);
  return {};
}

function commitUpTo(length) {
  commit = Math.max(commit, length);
  while (applied < Math.min(commit, log.length)) {
    const { id, origin, request } = log[applied++];
    if (!results.has(id)) results.set(id, execute(request));
    if (origin === node.id) answer(id, results.get(id));
    else if (role === 'leader') node.send(origin, { type: 'result', id, result: results.get(id) });
  }
}

function answer(id, result) {
  if (waiting.has(id)) node.reply(waiting.get(id), result);
  waiting.delete(id);
}

function propose(origin, id, request) {
  if (role !== 'leader') return;
  put(log.length, { term, id, origin, request });
  node.peers.forEach(replicate);
}

// A request is sent to the leader again until its client has given up.
function submit(id, attempts) {
  if (!waiting.has(id) || attempts === 0) return;
  const request = waiting.get(id).body;
  if (role === 'leader') return propose(node.id, id, request);
  if (leader) node.send(leader, { type: 'propose', id, request });
  setTimeout(submit, 450, id, attempts - 1);
}

node.on('propose', ({ src, body }) => propose(src, body.id, body.request));
node.on('result', ({ body }) => answer(body.id, body.result));
for (const type of ['read', 'write', 'cas']) {
  node.on(type, (msg) => {
    const id = `${msg.src} ${msg.body.msg_id}`;
    waiting.set(id, msg);
    submit(id, 5);
  });
}

setInterval(() => role === 'leader' && node.peers.forEach(replicate), TIMEOUT / 3);
resetTimer();
