// Returns what it receives.
const node = require('quorumscope');

node.on('echo', (msg) => node.reply(msg, { echo: msg.body.echo }));
