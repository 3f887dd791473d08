// Anti-entropy: every server sends all that it knows, periodically.
const node = require('quorumscope');
const TIMEOUT = 200;
const seen = new Set();

const spread = () => node.peers.forEach((peer) => node.send(peer, { type: 'state', messages: [...seen] }));

node.on('broadcast', (msg) => {
  seen.add(msg.body.message);
  node.reply(msg, {});
});
node.on('state', (msg) => msg.body.messages.forEach((message) => seen.add(message)));
node.on('read', (msg) => node.reply(msg, { messages: [...seen] }));
setInterval(spread, TIMEOUT);
