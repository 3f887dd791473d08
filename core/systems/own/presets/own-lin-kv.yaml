preset:
  title: A proxy to a linearizable service
  description: >
    The servers pass every request on to the service lin-kv. It always answers from its latest
    state, which gives linearizability.
  watch: Each read returns the value on the card of lin-kv.
  chapter: normal
  position: 40
  counterpart: own-seq-kv
  expects: { violated: [], answered: 15, views: 0 }
  point:
    control: none
    at_ms: 856
    sentence: >
      The servers keep no state, and lin-kv always answers from its latest. So n0 and n2 both read
      the last write: that is linearizability.
    proof: >
      sent(kind = read_ok, from = 6, to = 0, time_ms > 800, time_ms <= at_ms) and sent(kind =
      read_ok, from = 6, to = 2, time_ms > 800, time_ms <= at_ms) and
      report("clients.0.state.history.2.reply.value") == 1 and
      report("clients.2.state.history.2.reply.value") == 1 and holds(linearizable)
    messages: read_ok

protocol: own
workload: { type: lin-kv }
until_ms: 8000
code: |
  // The servers keep no state: a service stores all keys.
  const node = require("quorumscope");
  const service = "lin-kv"; // lin-kv, seq-kv or lww-kv

  async function proxy(msg) {
    node.reply(msg, await node.rpc(service, msg.body));
  }

  node.on("read", proxy);
  node.on("write", proxy);
  node.on("cas", proxy);
