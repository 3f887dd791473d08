// Two levels of relays. Each server periodically exchanges with its parent what the other lacks.
const node = require('quorumscope');
const TIMEOUT = 500;
const index = node.ids.indexOf(node.id);
const parent = node.ids[Math.floor((index - 1) / 5)];
const [seen, log] = [new Set(), []];
let [pushed, pulled] = [0, 0];

function learn(messages) {
  for (const message of messages) {
    if (!seen.has(message)) log.push(message);
    seen.add(message);
  }
}

function exchange() {
  const length = log.length;
  const request = { type: 'exchange', messages: log.slice(pushed), pulled };
  node.rpc(parent, request, TIMEOUT).then((reply) => {
    learn(reply.messages);
    [pushed, pulled] = [length, reply.length];
  }, () => null);
}

node.on('exchange', (msg) => {
  learn(msg.body.messages);
  node.reply(msg, { messages: log.slice(msg.body.pulled), length: log.length });
});
node.on('broadcast', (msg) => {
  learn([msg.body.message]);
  node.reply(msg, {});
});
node.on('read', (msg) => node.reply(msg, { messages: log }));
if (parent) setInterval(exchange, TIMEOUT);
