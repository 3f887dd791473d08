preset:
  title: A program that never resends
  description: >
    A network partition cuts off one server for a second. The program sends each element only once,
    so the sets never converge.
  watch: The numbers of elements still differ after the partition heals.
  chapter: beyond-the-bound
  position: 20
  counterpart: own-anti-entropy
  expects: { violated: [convergence], answered: 15, views: 0, drops: [partition] }
  point:
    control: isolate.duration_ms
    at_ms: 1500
    sentence: >
      The partition has healed, but the program sends each element only once. What was lost
      meanwhile never arrives, so the sets stay different.
    proof: >
      healed(time_ms < at_ms) and lost(kind = merge, reason = partition) and messages(merge) == 2 *
      messages(add) and violated(convergence)
    violation: true
    nodes: [0, 1, 2]

protocol: own
workload: { type: g-set }
until_ms: 8000
script:
  - { do: isolate, node: 2, until_ms: 1000 }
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
