preset:
  title: Signed votes, relayed
  description: >
    The same equivocation, but the servers sign and relay the votes for f + 1 rounds, as in the
    algorithm of Dolev and Strong. It assumes that no message is lost or takes more than 100 ms.
  watch: Both of its values reach every correct server.
  chapter: byzantine
  position: 70
  counterpart: own-split-vote
  expects: { violated: [], answered: 4, views: 0 }
  point:
    control: latency
    at_ms: 130
    sentence: >
      The Byzantine n0 sent its greater value only to n3. But n3 signs and relays it, so all correct
      servers will decide the same value.
    proof: >
      byzantine == 1 and count(sent(kind = vote, from = 3, time_ms > 97, time_ms < 98)) == 2 and
      report("servers.1.state.shown.greatest") == 1001 and report("servers.2.state.shown.greatest")
      == 1001 and report("servers.3.state.shown.greatest") == 1001 and holds(agreement)
    nodes: [0, 1, 2, 3]

protocol: own
cast: { servers: 4, clients: 4 }
until_ms: 5000
settings: { tolerates: byzantine }
workload: { type: consensus, requests: 1 }
script:
  - { do: corrupt, node: 0, behaviour: two-faced }
code: |
  // Consensus in f + 1 rounds (Dolev and Strong):
  // servers sign and relay each vote, and decide
  // the greatest value.
  const node = require("quorumscope");
  const values = new Set();
  const round = () => 1 + Math.floor(performance.now() / 200);
  const decision = new Promise((decide) => {
    setTimeout(() => decide(Math.max(...values)), 200 * (node.f + 1));
  });

  function accept(value, signatures) {
    values.add(value);
    node.show({ greatest: Math.max(...values) });
    signatures[node.id] = node.sign(value);
    for (const peer of node.peers) {
      if (!signatures[peer]) node.send(peer, { type: "vote", value, signatures });
    }
  }

  node.on("propose", async (msg) => {
    if (performance.now() < 100) accept(msg.body.value, {});
    node.reply(msg, { value: await decision });
  });
  node.on("vote", ({ body: { value, signatures } }) => {
    if (!Number.isInteger(value) || values.has(value)) return;
    const signers = node.peers.filter((id) => node.verify(id, value, signatures?.[id]));
    // In round r, a vote needs r signatures.
    if (signers.length >= round()) {
      accept(value, Object.fromEntries(signers.map((id) => [id, signatures[id]])));
    }
  });
