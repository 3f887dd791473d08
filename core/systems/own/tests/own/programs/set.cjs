// A grow-only set: the first server sends each element to all others until they acknowledge it.
const node = require('quorumscope');
const seen = new Set();
const tell = (peer, body) => node.rpc(peer, body, 500).catch(() => tell(peer, body));

function add(msg) {
  const element = msg.body.element ?? msg.body.message;
  seen.add(element);
  if (msg.src.startsWith('c')) for (const peer of node.peers) tell(peer, { type: 'add', element });
  node.reply(msg, {});
}

node.on('add', add);
node.on('broadcast', add);
node.on('read', (msg) => node.reply(msg, { messages: [...seen], value: [...seen] }));
