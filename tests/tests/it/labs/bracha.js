// The authenticated double-echo broadcast of Cachin, Guerraoui and Rodrigues: a server's first vote counts.
const node = require('quorumscope');
const ECHOES = Math.floor((node.ids.length + node.f) / 2) + 1;
const JOIN = node.f + 1;
const DELIVER = 2 * node.f + 1;
const instances = new Map();
const delivered = [];

function tellAll(type, { sender, id, message }) {
  for (const to of node.ids) node.send(to, { type, sender, id, message });
}

function instance({ sender, id }) {
  const key = `${sender} ${id}`;
  if (!instances.has(key)) instances.set(key, { echo: new Map(), ready: new Map() });
  return instances.get(key);
}

function count({ src, body }) {
  const votes = instance(body)[body.type];
  if (!votes.has(src)) votes.set(src, body.message);
  return [...votes.values()].filter((it) => it === body.message).length;
}

function once(step, body) {
  const state = instance(body);
  const isFirst = !state[step];
  state[step] = true;
  return isFirst;
}

node.on('broadcast', (msg) => {
  if (node.ids.includes(msg.src)) return;
  tellAll('send', { ...msg.body, sender: node.id });
  node.reply(msg, {});
});

node.on('send', ({ src, body }) => {
  if (src === body.sender && once('hasEchoed', body)) tellAll('echo', body);
});

node.on('echo', (msg) => {
  if (count(msg) >= ECHOES && once('isReady', msg.body)) tellAll('ready', msg.body);
});

node.on('ready', (msg) => {
  const [readies, { sender, id, message }] = [count(msg), msg.body];
  if (readies >= JOIN && once('isReady', msg.body)) tellAll('ready', msg.body);
  if (readies >= DELIVER && once('hasDelivered', msg.body)) delivered.push({ sender, id, message });
});

node.on('read', (msg) => node.reply(msg, { messages: delivered }));
