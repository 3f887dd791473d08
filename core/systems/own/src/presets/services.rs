//! The presets with services: one proxy, to a linearizable and to a sequentially consistent store.

use super::CONVERGES;
use quorumscope_engine::declarations::preset::{Chapter, Expect, Preset};

/// The document of servers that pass every request on to a service.
macro_rules! proxy {
    ($service:literal) => {
        concat!(
            r#"{ "protocol": "own", "workload": { "type": "lin-kv" }, "until_ms": 8000, "code": ""#,
            r"// The servers keep no state: a service stores all keys.\n",
            r#"const node = require(\"quorumscope\");\n"#,
            r#"const service = \""#,
            $service,
            r#"\"; // lin-kv, seq-kv or lww-kv\n"#,
            r"\n",
            r"async function proxy(msg) {\n",
            r"  node.reply(msg, await node.rpc(service, msg.body));\n",
            r"}\n",
            r"\n",
            r#"node.on(\"read\", proxy);\n"#,
            r#"node.on(\"write\", proxy);\n"#,
            r#"node.on(\"cas\", proxy);\n"#,
            r#"" }"#
        )
    };
}

pub(super) const LIN_KV: Preset = Preset {
    name: "own-lin-kv",
    title: "A proxy to a linearizable service",
    chapter: Chapter::Normal,
    story: "The servers pass every request on to the service lin-kv. It always answers from its latest state, which gives linearizability.",
    watch: "Each read returns the value on the card of lin-kv.",
    document: proxy!("lin-kv"),
    counterpart: Some("own-seq-kv"),
    expects: CONVERGES,
};

pub(super) const SEQ_KV: Preset = Preset {
    name: "own-seq-kv",
    title: "A stale read from a service",
    chapter: Chapter::BeyondTheBound,
    story: "The same program calls seq-kv, which is only sequentially consistent. A server may get a stale read of what another server has already overwritten.",
    watch: "The card of seq-kv marks each stale reply.",
    document: proxy!("seq-kv"),
    counterpart: Some("own-lin-kv"),
    expects: Expect {
        breaks: &["linearizable"],
        ..CONVERGES
    },
};
