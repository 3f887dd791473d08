// Speaks Maelstrom's protocol without the library, and replies after a pause.
/* global process */
const TIMEOUT = 1;

require('readline').createInterface({ input: process.stdin }).on('line', (line) => {
  const { src, dest, body } = JSON.parse(line);
  const reply = { type: `${body.type}_ok`, in_reply_to: body.msg_id, echo: body.echo };
  setTimeout(() => console.log(JSON.stringify({ src: dest, dest: src, body: reply })), TIMEOUT);
});
