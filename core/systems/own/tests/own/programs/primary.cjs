// A key-value store and a lock. n0 executes each request once; the other servers forward to it.
const node = require('quorumscope');
const [store, replies, latest] = [new Map(), new Map(), new Map()];
const error = (code) => ({ type: 'error', code });
let holder = null;

function execute(client, { type, key, value, from, to, msg_id }) {
  if (type === 'acquire' || type === 'release') {
    // A delayed release must not free a later grant.
    if (msg_id < latest.get(client)) return error(11);
    latest.set(client, msg_id);
    if (holder !== null && holder !== client) return type === 'acquire' ? error(22) : {};
    holder = type === 'acquire' ? client : null;
    return {};
  }
  if (type !== 'write' && !store.has(key)) return error(20);
  if (type === 'read') return { value: store.get(key) };
  if (type === 'cas' && store.get(key) !== from) return error(22);
  store.set(key, value ?? to);
  return {};
}

node.on('execute', (msg) => {
  const { src, body } = msg.body.request;
  const id = `${src} ${body.msg_id}`;
  if (!replies.has(id)) replies.set(id, execute(src, body));
  node.reply(msg, { result: replies.get(id) });
});

function forward(request) {
  const answer = ({ result }) => node.reply(request, result);
  if (node.id === 'n0') answer({ result: execute(request.src, request.body) });
  else node.rpc('n0', { type: 'execute', request }, 600).then(answer, () => forward(request));
}

for (const type of ['read', 'write', 'cas', 'acquire', 'release']) node.on(type, forward);
