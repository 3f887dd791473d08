preset:
  title: A replicated set in JavaScript
  description: >
    Every server runs the program in the editor, and sends each new element to its peers once.
    Without faults, that gives eventual consistency.
  watch: All servers end with the same number of elements.
  chapter: normal
  position: 10
  expects: { violated: [], answered: 15, views: 0 }
  point:
    control: loss

protocol: own
workload: { type: g-set }
until_ms: 8000
script: []
code: |
  // A grow-only set: each server tells its peers about new elements.
  const node = require("quorumscope");
  const set = new Set();

  function merge(elements) {
    for (const element of elements) set.add(element);
    node.show({ size: set.size });
  }

  function tell(elements) {
    for (const peer of node.peers) {
      node.send(peer, { type: "merge", elements });
    }
  }

  node.on("add", (msg) => {
    merge([msg.body.element]);
    tell([msg.body.element]);
    node.reply(msg, {});
  });
  node.on("merge", (msg) => merge(msg.body.elements));
  node.on("read", (msg) => node.reply(msg, { value: [...set] }));
