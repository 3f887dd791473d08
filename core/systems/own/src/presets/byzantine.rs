//! The presets with a traitor: a vote that it splits, and one that signatures protect.

use quorumscope_engine::declarations::preset::{Chapter, Expect, Preset};

/// The document of four servers, of which the first is two-faced, with this code.
macro_rules! with_traitor {
    ($code:expr) => {
        concat!(
            r#"{ "protocol": "own", "cast": { "servers": 4, "clients": 4 }, "until_ms": 5000,
                "settings": { "tolerates": "byzantine" },
                "workload": { "type": "consensus", "requests": 1 },
                "script": [{ "do": "corrupt", "node": 0, "behaviour": "two-faced" }], "code": ""#,
            $code,
            r#"" }"#
        )
    };
}

const AGREES: Expect = Expect {
    breaks: &[],
    answered: (4, 4),
    view: (0, 0),
    drops: &[],
};

pub(super) const SPLIT_VOTE: Preset = Preset {
    name: "own-split-vote",
    title: "A Byzantine server splits a vote",
    chapter: Chapter::BeyondTheBound,
    story: "Each server sends its client's value to all, and decides the greatest. A two-faced server sends two values, and this equivocation makes the correct servers decide differently.",
    watch: "One correct server sees a greater value than the other two.",
    document: with_traitor!(concat!(
        r"// Consensus in one round: all servers vote,\n",
        r"// and decide the greatest value.\n",
        r#"const node = require(\"quorumscope\");\n"#,
        r"const values = new Set();\n",
        r"const decision = new Promise((decide) => {\n",
        r"  setTimeout(() => decide(Math.max(...values)), 200);\n",
        r"});\n",
        r"\n",
        r"function accept(value) {\n",
        r"  values.add(value);\n",
        r"  node.show({ greatest: Math.max(...values) });\n",
        r"}\n",
        r"\n",
        r#"node.on(\"propose\", async (msg) => {\n"#,
        r"  const { value } = msg.body;\n",
        r"  if (performance.now() < 100) {\n",
        r"    accept(value);\n",
        r#"    for (const peer of node.peers) node.send(peer, { type: \"vote\", value });\n"#,
        r"  }\n",
        r"  node.reply(msg, { value: await decision });\n",
        r"});\n",
        r#"node.on(\"vote\", (msg) => accept(msg.body.value));\n"#,
    )),
    counterpart: Some("own-signed-vote"),
    expects: Expect {
        breaks: &["agreement"],
        ..AGREES
    },
};

pub(super) const SIGNED_VOTE: Preset = Preset {
    name: "own-signed-vote",
    title: "Signed votes, relayed",
    chapter: Chapter::Byzantine,
    story: "The same equivocation, but the servers sign and relay the votes for f + 1 rounds, as in the algorithm of Dolev and Strong. It assumes that no message is lost or takes more than 100 ms.",
    watch: "Both of its values reach every correct server.",
    document: with_traitor!(concat!(
        r"// Consensus in f + 1 rounds (Dolev and Strong):\n",
        r"// servers sign and relay each vote, and decide\n",
        r"// the greatest value.\n",
        r#"const node = require(\"quorumscope\");\n"#,
        r"const values = new Set();\n",
        r"const round = () => 1 + Math.floor(performance.now() / 200);\n",
        r"const decision = new Promise((decide) => {\n",
        r"  setTimeout(() => decide(Math.max(...values)), 200 * (node.f + 1));\n",
        r"});\n",
        r"\n",
        r"function accept(value, signatures) {\n",
        r"  values.add(value);\n",
        r"  node.show({ greatest: Math.max(...values) });\n",
        r"  signatures[node.id] = node.sign(value);\n",
        r"  for (const peer of node.peers) {\n",
        r#"    if (!signatures[peer]) node.send(peer, { type: \"vote\", value, signatures });\n"#,
        r"  }\n",
        r"}\n",
        r"\n",
        r#"node.on(\"propose\", async (msg) => {\n"#,
        r"  if (performance.now() < 100) accept(msg.body.value, {});\n",
        r"  node.reply(msg, { value: await decision });\n",
        r"});\n",
        r#"node.on(\"vote\", ({ body: { value, signatures } }) => {\n"#,
        r"  if (!Number.isInteger(value) || values.has(value)) return;\n",
        r"  const signers = node.peers.filter((id) => node.verify(id, value, signatures?.[id]));\n",
        r"  // In round r, a vote needs r signatures.\n",
        r"  if (signers.length >= round()) {\n",
        r"    accept(value, Object.fromEntries(signers.map((id) => [id, signatures[id]])));\n",
        r"  }\n",
        r"});\n",
    )),
    counterpart: Some("own-split-vote"),
    expects: AGREES,
};
