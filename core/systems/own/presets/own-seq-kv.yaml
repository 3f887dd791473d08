preset:
  title: A stale read from a service
  description: >
    The same program calls seq-kv, which is only sequentially consistent. A server may get a stale
    read of what another server has already overwritten.
  watch: The card of seq-kv marks each stale reply.
  chapter: beyond-the-bound
  position: 50
  counterpart: own-lin-kv
  expects: { violated: [linearizable], answered: 15, views: 0 }
  point:
    control: none
    at_ms: 846
    sentence: >
      The service seq-kv gives n0 a value that n2 has already overwritten. Sequential consistency
      allows this stale read, but linearizability does not.
    proof: >
      sent(kind = write_ok, from = 6, to = 2, time_ms < 500) and sent(kind = read_ok, from = 6, to =
      0, time_ms > 800, time_ms <= at_ms) and report("clients.0.state.history.2.reply.value") == 4
      and report("clients.2.state.history.2.reply.value") == 1 and violated(linearizable)
    violation: true
    messages: read_ok

protocol: own
workload: { type: lin-kv }
until_ms: 8000
code: |
  // The servers keep no state: a service stores all keys.
  const node = require("quorumscope");
  const service = "seq-kv"; // lin-kv, seq-kv or lww-kv

  async function proxy(msg) {
    node.reply(msg, await node.rpc(service, msg.body));
  }

  node.on("read", proxy);
  node.on("write", proxy);
  node.on("cas", proxy);
