const node = require('quorumscope');
const TIMEOUT = 200;
const totals = Object.fromEntries(node.ids.map((id) => [id, 0]));

node.on('add', (msg) => {
  totals[node.id] += msg.body.delta;
  node.reply(msg, {});
});
node.on('total', (msg) => {
  totals[msg.src] = Math.max(totals[msg.src], msg.body.total);
});
node.on('read', (msg) => node.reply(msg, { value: Object.values(totals).reduce((a, b) => a + b) }));
setInterval(() => node.peers.forEach((peer) => node.send(peer, { type: 'total', total: totals[node.id] })), TIMEOUT);
