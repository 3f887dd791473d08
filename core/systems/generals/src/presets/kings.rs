//! Presets on phase king, interactive consistency and user-controlled traitors.

use super::figures::HOLDS;
use quorumscope_engine::declarations::preset::{Chapter, Expect, Preset};

pub(super) const FOUR: Preset = Preset {
    name: "a-loyal-king",
    title: "Phase king: one loyal king suffices",
    chapter: Chapter::Byzantine,
    story: "The phase king algorithm runs f + 1 phases, each with a different king. The first king, the \
        commander, is a traitor and leaves the generals divided. The second is loyal, and every \
        general without a strong majority adopts his value.",
    watch: "The loyal generals agree after the second phase.",
    document: r#"
{
  "protocol": "generals",
  "settings": {"algorithm": "king3"},
  "script": [{"do": "corrupt", "node": 0, "behaviour": "split"}] }"#,
    counterpart: Some("a-king-too-few"),
    expects: Expect {
        breaks: &[],
        view: (7, 7),
        ..HOLDS
    },
};

pub(super) const TOO_FEW: Preset = Preset {
    name: "a-king-too-few",
    title: "Phase king: one phase too few",
    chapter: Chapter::BeyondTheBound,
    story: "The same traitor, but the phase king algorithm stops after one phase. No loyal king follows \
        him, so the generals stay divided: agreement (IC1) is violated.",
    watch: "The king sends conflicting values, and the loyal generals end with different orders.",
    document: r#"
{
  "protocol": "generals",
  "settings": {"algorithm": "king3", "rounds": 1},
  "script": [{"do": "corrupt", "node": 0, "behaviour": "split"}] }"#,
    counterpart: Some("a-loyal-king"),
    expects: Expect {
        breaks: &["IC1"],
        view: (4, 4),
        ..HOLDS
    },
};

pub(super) const EACH: Preset = Preset {
    name: "each-commands-in-turn",
    title: "Interactive consistency",
    chapter: Chapter::Byzantine,
    story: "For interactive consistency, each general in turn is the commander and sends his own \
        initial value. All loyal generals end with the same vector of values, although general 3 is \
        a traitor.",
    watch: "The commander's role passes from general to general.",
    document: r#"
{
  "protocol": "generals",
  "settings": {"commanders": "each", "starts": [0, 2]},
  "script": [{"do": "corrupt", "node": 3, "behaviour": "split"}] }"#,
    counterpart: None,
    expects: Expect {
        breaks: &[],
        view: (2, 2),
        ..HOLDS
    },
};

pub(super) const YOURS: Preset = Preset {
    name: "you-are-the-traitor",
    title: "You are the traitor: beyond the 3f + 1 bound",
    chapter: Chapter::BeyondTheBound,
    story: "You control two of the four generals, one traitor more than the 3f + 1 bound allows. Choose \
        each message that they send. Make the loyal lieutenant disobey the loyal commander, which \
        violates validity (IC2).",
    watch: "How many of your remaining strategies violate a property.",
    document: r#"
{
  "protocol": "generals",
  "script": [
    {"do": "corrupt", "node": 2, "behaviour": "puppet"},
    {"do": "corrupt", "node": 3, "behaviour": "puppet"}] }"#,
    counterpart: None,
    expects: Expect {
        breaks: &["IC2"],
        view: (2, 2),
        ..HOLDS
    },
};
