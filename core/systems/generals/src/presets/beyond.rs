//! Presets on tie-breaks and the number of rounds.

use super::figures::HOLDS;
use quorumscope_engine::declarations::preset::{Chapter, Expect, Preset};

pub(super) const TIE_HELPS: Preset = Preset {
    name: "tie-for-the-commander",
    title: "Tie-break rule with a loyal commander",
    chapter: Chapter::Byzantine,
    story: "Three generals use another tie-break: each lieutenant follows the order that the commander \
        sent him. The commander is loyal, so the traitorous lieutenant fools nobody.",
    watch: "The tie is broken in favour of the loyal commander.",
    document: r#"
{
  "protocol": "generals",
  "nodes": 3,
  "settings": {"tie": "own"},
  "script": [{"do": "corrupt", "node": 2, "behaviour": "flip"}] }"#,
    counterpart: Some("tie-for-a-traitor"),
    expects: Expect {
        breaks: &[],
        view: (2, 2),
        ..HOLDS
    },
};

pub(super) const TIE_HARMS: Preset = Preset {
    name: "tie-for-a-traitor",
    title: "Tie-break rule with a traitorous commander",
    chapter: Chapter::BeyondTheBound,
    story: "The same tie-break, but the commander is a traitor and sends conflicting orders. Each \
        lieutenant follows the order he received, which violates agreement (IC1). With three \
        generals, no tie-break is right in both runs.",
    watch: "One lieutenant attacks, and the other retreats.",
    document: r#"
{
  "protocol": "generals",
  "nodes": 3,
  "settings": {"tie": "own"},
  "script": [{"do": "corrupt", "node": 0, "behaviour": "split"}] }"#,
    counterpart: Some("tie-for-the-commander"),
    expects: Expect {
        breaks: &["IC1"],
        view: (2, 2),
        ..HOLDS
    },
};

pub(super) const SEVEN: Preset = Preset {
    name: "seven-generals",
    title: "OM(2): seven generals, two traitors",
    chapter: Chapter::Byzantine,
    story: "The commander and one lieutenant are traitors. With seven generals, the oral messages \
        algorithm OM(2) tolerates both in three rounds: lieutenants relay the order, then relay \
        what was relayed.",
    watch: "Each lieutenant's message tree has twenty leaves, and all loyal lieutenants obey the same order.",
    document: r#"
{
  "protocol": "generals",
  "nodes": 7,
  "script": [
    {"do": "corrupt", "node": 0, "behaviour": "split"},
    {"do": "corrupt", "node": 6, "behaviour": "split", "attack": [1, 2]}] }"#,
    counterpart: None,
    expects: Expect {
        breaks: &[],
        view: (3, 3),
        ..HOLDS
    },
};

pub(super) const SURPRISE: Preset = Preset {
    name: "last-round-surprise",
    title: "SM(1): too few rounds for two traitors",
    chapter: Chapter::BeyondTheBound,
    story: "Even with signed messages, f traitors need f + 1 rounds, and SM(1) has only two. The \
        commander and lieutenant 3 collude: in the last round, lieutenant 3 sends one loyal \
        lieutenant a second signed order, too late to be relayed.",
    watch: "Lieutenant 1 holds two signed orders, and lieutenant 2 only one.",
    document: r#"
{
  "protocol": "generals",
  "settings": {"algorithm": "sm", "m": 1},
  "script": [
    {"do": "corrupt", "node": 0, "behaviour": "split", "attack": [1, 2, 3]},
    {"do": "corrupt", "node": 3, "behaviour": "split", "attack": [2]}] }"#,
    counterpart: Some("no-surprise"),
    expects: Expect {
        breaks: &["IC1"],
        view: (2, 2),
        ..HOLDS
    },
};

pub(super) const NO_SURPRISE: Preset = Preset {
    name: "no-surprise",
    title: "SM(2): f + 1 rounds for f traitors",
    chapter: Chapter::Byzantine,
    story: "The same two traitors, but SM(2) runs f + 1 rounds, here three. A lieutenant who receives a \
        second signed order has time to relay it, so the loyal lieutenants agree.",
    watch: "Lieutenant 1 relays the order that only he received.",
    document: r#"
{
  "protocol": "generals",
  "settings": {"algorithm": "sm", "m": 2},
  "script": [
    {"do": "corrupt", "node": 0, "behaviour": "split", "attack": [1, 2, 3]},
    {"do": "corrupt", "node": 3, "behaviour": "split", "attack": [2]}] }"#,
    counterpart: Some("last-round-surprise"),
    expects: Expect {
        breaks: &[],
        view: (3, 3),
        ..HOLDS
    },
};
