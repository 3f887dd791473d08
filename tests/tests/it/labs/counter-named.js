// Names each addition, and sends it until it is acknowledged.
const node = require('quorumscope');
const TIMEOUT = 200;
const seen = new Set();
let [value, count] = [0, 0];

const tell = (peer, body) => node.rpc(peer, body, TIMEOUT).catch(() => tell(peer, body));

node.on('add', (msg) => {
  const body = { type: 'added', name: `${node.id} ${++count}`, delta: msg.body.delta };
  value += body.delta;
  node.peers.forEach((peer) => tell(peer, body));
  node.reply(msg, {});
});
node.on('added', (msg) => {
  if (!seen.has(msg.body.name)) value += msg.body.delta;
  seen.add(msg.body.name);
  node.reply(msg, {});
});
node.on('read', (msg) => node.reply(msg, { value }));
