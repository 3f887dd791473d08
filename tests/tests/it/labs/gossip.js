const node = require('quorumscope');
const TIMEOUT = 400;
const seen = new Set();
const neighbours = node.id === 'n0' ? node.peers : ['n0'];
const unacknowledged = new Map(neighbours.map((peer) => [peer, new Set()]));
let timer = null;

/** @type {(messages: number[], source: string) => void} */
function learn(messages, source) {
  for (const message of messages.filter((it) => !seen.has(it))) {
    seen.add(message);
    for (const [peer, pending] of unacknowledged) {
      if (peer === source) continue;
      pending.add(message);
      timer ??= setTimeout(flush, TIMEOUT);
    }
  }
}

function flush() {
  timer = null;
  for (const [peer, pending] of unacknowledged) {
    if (pending.size === 0) continue;
    const messages = [...pending];
    node.rpc(peer, { type: 'gossip', messages }, TIMEOUT - 100).then(() => messages.forEach((it) => pending.delete(it)), () => null);
    timer ??= setTimeout(flush, TIMEOUT);
  }
}

for (const type of ['broadcast', 'gossip']) {
  node.on(type, (msg) => {
    learn(msg.body.messages ?? [msg.body.message], msg.src);
    node.reply(msg, {});
  });
}

node.on('read', (msg) => {
  node.reply(msg, { messages: [...seen] });
});
