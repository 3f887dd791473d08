preset:
  title: A Byzantine server splits a vote
  description: >
    Each server sends its client's value to all, and decides the greatest. A two-faced server sends
    two values, and this equivocation makes the correct servers decide differently.
  watch: One correct server sees a greater value than the other two.
  chapter: beyond-the-bound
  position: 60
  counterpart: own-signed-vote
  expects: { violated: [agreement], answered: 4, views: 0 }
  point:
    control: f
    at_ms: 259
    sentence: >
      The Byzantine n0 sent its greater value only to n3. Each server decides the greatest that it
      has seen, so n3 disagrees with n1 and n2.
    proof: >
      byzantine == 1 and sent(kind = vote, from = 0, to = 3) and
      report("servers.3.state.shown.greatest") == 1001 and report("servers.1.state.shown.greatest")
      == 4 and report("servers.2.state.shown.greatest") == 4 and violated(agreement).time_ms <=
      at_ms
    violation: true
    nodes: [0, 1, 2, 3]

protocol: own
cast: { servers: 4, clients: 4 }
until_ms: 5000
settings: { tolerates: byzantine }
workload: { type: consensus, requests: 1 }
script:
  - { do: corrupt, node: 0, behaviour: two-faced }
code: |
  // Consensus in one round: all servers vote,
  // and decide the greatest value.
  const node = require("quorumscope");
  const values = new Set();
  const decision = new Promise((decide) => {
    setTimeout(() => decide(Math.max(...values)), 200);
  });

  function accept(value) {
    values.add(value);
    node.show({ greatest: Math.max(...values) });
  }

  node.on("propose", async (msg) => {
    const { value } = msg.body;
    if (performance.now() < 100) {
      accept(value);
      for (const peer of node.peers) node.send(peer, { type: "vote", value });
    }
    node.reply(msg, { value: await decision });
  });
  node.on("vote", (msg) => accept(msg.body.value));
