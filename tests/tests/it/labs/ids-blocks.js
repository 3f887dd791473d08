// Reserves a block of numbers with one write, and replies after a pause.
const node = require('quorumscope');
const TIMEOUT = 1;
const BLOCK = 4;
let next = node.disk.get('reserved') ?? 0;
let reserved = next;

node.on('generate', (msg) => {
  if (next === reserved) node.disk.set('reserved', (reserved += BLOCK));
  const id = next++ * node.ids.length + node.ids.indexOf(node.id);
  setTimeout(() => node.reply(msg, { id }), TIMEOUT);
});
