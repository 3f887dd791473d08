const node = require('quorumscope');
const TIMEOUT = 200;
const seen = new Set();

/** @type {(peer: string, body: object) => Promise<unknown>} */
const tell = (peer, body) => node.rpc(peer, body, TIMEOUT).catch(() => tell(peer, body));

node.on('broadcast', (msg) => {
  seen.add(msg.body.message);
  if (!node.peers.includes(msg.src)) node.peers.forEach((peer) => tell(peer, msg.body));
  node.reply(msg, {});
});

node.on('read', (msg) => {
  node.reply(msg, { messages: [...seen] });
});
