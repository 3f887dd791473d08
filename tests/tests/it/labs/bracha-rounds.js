// Bracha's own form, in which enough votes also cause an echo. It looks at its votes periodically.
const node = require('quorumscope');
const TIMEOUT = 20;
const [n, f] = [node.ids.length, node.f];
const voters = {};
const [echoed, readied, delivered] = [new Set(), new Set(), new Map()];
let changed = [];

const nameOf = (body) => JSON.stringify([body.sender, body.id]);
const votersOf = (type, body) => (voters[`${type} ${nameOf(body)} ${body.message}`] ??= new Set());

function vote(type, done, body) {
  if (done.has(nameOf(body))) return;
  done.add(nameOf(body));
  votersOf(type, body).add(node.id);
  node.peers.forEach((peer) => node.send(peer, { ...body, type }));
  note(body);
}

function note(body) {
  if (changed.push(body) === 1) setTimeout(review, TIMEOUT);
}

function review() {
  const bodies = changed;
  changed = [];
  for (const body of bodies) {
    const [echoes, readies] = [votersOf('echo', body).size, votersOf('ready', body).size];
    if (echoes >= n - f || readies > f) {
      vote('echo', echoed, body);
      vote('ready', readied, body);
    }
    if (readies > 2 * f) delivered.set(nameOf(body), body);
  }
}

node.on('broadcast', (msg) => {
  if (node.ids.includes(msg.src)) return;
  const body = { type: 'send', sender: node.id, id: msg.body.id, message: msg.body.message };
  node.peers.forEach((peer) => node.send(peer, body));
  vote('echo', echoed, body);
  node.reply(msg, {});
});

node.on('send', (msg) => msg.src === msg.body.sender && vote('echo', echoed, msg.body));

for (const type of ['echo', 'ready']) {
  node.on(type, (msg) => {
    votersOf(type, msg.body).add(msg.src);
    note(msg.body);
  });
}

node.on('read', (msg) => node.reply(msg, { messages: [...delivered.values()] }));
