// A counter: each addition reaches every server at least once, and counts at most once.
const node = require('quorumscope');
const seen = new Set();
const tell = (peer, body) => node.rpc(peer, body, 500).catch(() => tell(peer, body));
let value = 0;

node.on('add', (msg) => {
  const { delta, id = `${msg.src} ${msg.body.msg_id}` } = msg.body;
  if (!seen.has(id)) value += delta;
  seen.add(id);
  if (msg.src.startsWith('c')) for (const peer of node.peers) tell(peer, { type: 'add', delta, id });
  node.reply(msg, {});
});
node.on('read', (msg) => node.reply(msg, { value }));
