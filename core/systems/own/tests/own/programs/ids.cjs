// An ID is the server's name and a counter on its disk.
const node = require('quorumscope');
let count = node.disk.get('count') ?? 0;

node.on('generate', (msg) => {
  count += 1;
  node.disk.set('count', count);
  node.reply(msg, { id: [node.id, count] });
});
