preset:
  title: One more line repairs the set
  description: >
    The same network partition, but every two seconds each server sends its whole set to its peers.
  watch: The sets converge in the first round after the partition heals.
  chapter: partitions
  position: 30
  counterpart: own-lost-update
  expects: { violated: [], answered: 15, views: 0, drops: [partition] }
  point:
    control: isolate.duration_ms
    at_ms: 2015
    sentence: >
      Every two seconds each server sends its whole set. This anti-entropy repairs what the
      partition lost, so the sets converge.
    proof: >
      lost(kind = merge, reason = partition) and count(sent(kind = merge, time_ms = 2000)) == 6 and
      count(sent(kind = merge, time_ms = 4000)) == 6 and holds(convergence)
    nodes: [0, 1, 2]
    messages: merge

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
  setInterval(() => tell([...set]), 2000);
