//! The figures of the paper.

use quorumscope_engine::declarations::preset::{Chapter, Expect, Preset};

pub(super) const HOLDS: Expect = Expect {
    breaks: &[],
    answered: (0, 0),
    view: (2, 2),
    drops: &[],
};

pub(super) const ONE: Preset = Preset {
    name: "three-generals-liar",
    title: "3f + 1 bound: three generals, a lieutenant lies",
    chapter: Chapter::BeyondTheBound,
    story: "Three generals are one short of the 3f + 1 bound for one traitor. The commander orders \
        ATTACK, but lieutenant 2 relays RETREAT. Lieutenant 1 sees a tie and retreats: he disobeys \
        a loyal commander, which violates validity (IC2).",
    watch: "Lieutenant 1 receives the same messages as in the run where the commander is the traitor.",
    document: r#"
{
  "protocol": "generals",
  "nodes": 3,
  "script": [{"do": "corrupt", "node": 2, "behaviour": "flip"}] }"#,
    counterpart: Some("three-generals-traitor"),
    expects: Expect {
        breaks: &["IC2"],
        ..HOLDS
    },
};

pub(super) const TWO: Preset = Preset {
    name: "three-generals-traitor",
    title: "Indistinguishable runs: the commander lies",
    chapter: Chapter::Byzantine,
    story: "Of three generals, the commander is the traitor: he sends ATTACK to lieutenant 1 and \
        RETREAT to lieutenant 2. Both relay their order, see a tie and retreat. To lieutenant 1, \
        this run is indistinguishable from the one where lieutenant 2 lies.",
    watch: "Lieutenant 1 receives ATTACK and RETREAT, and cannot tell who the traitor is.",
    document: r#"
{
  "protocol": "generals",
  "nodes": 3,
  "script": [{"do": "corrupt", "node": 0, "behaviour": "split"}] }"#,
    counterpart: Some("three-generals-liar"),
    expects: HOLDS,
};

pub(super) const THREE: Preset = Preset {
    name: "four-generals-liar",
    title: "Oral messages: four generals, a lieutenant lies",
    chapter: Chapter::Byzantine,
    story: "With four generals, the oral messages algorithm OM(1) tolerates one traitor. The commander \
        orders ATTACK, and lieutenant 3 relays RETREAT. Each loyal lieutenant takes the majority: \
        ATTACK, two to one.",
    watch: "The traitor's value is outvoted two to one.",
    document: r#"
{
  "protocol": "generals",
  "script": [{"do": "corrupt", "node": 3, "behaviour": "flip"}] }"#,
    counterpart: None,
    expects: HOLDS,
};

pub(super) const FOUR: Preset = Preset {
    name: "four-generals-traitor",
    title: "Oral messages: four generals, the commander lies",
    chapter: Chapter::Byzantine,
    story: "The commander sends ATTACK to two lieutenants and RETREAT to the third. They relay his \
        orders as oral messages, so all three take the majority of the same three values: agreement \
        (IC1) holds.",
    watch: "All three lieutenants hold the same three values.",
    document: r#"
{
  "protocol": "generals",
  "script": [{"do": "corrupt", "node": 0, "behaviour": "split"}] }"#,
    counterpart: None,
    expects: HOLDS,
};

pub(super) const FOUR_XYZ: Preset = Preset {
    name: "three-different-orders",
    title: "Oral messages: three orders, no majority",
    chapter: Chapter::Byzantine,
    story: "Figure 4 of Lamport, Shostak and Pease: the commander sends ATTACK, RETREAT and HOLD, one \
        to each lieutenant. They relay these oral messages, find no majority, and all obey the \
        default, RETREAT: agreement (IC1) holds.",
    watch: "Each lieutenant holds the same three different values.",
    document: r#"
{
  "protocol": "generals",
  "script": [{"do": "corrupt", "node": 0, "behaviour": "split", "attack": [1], "hold": [3]}] }"#,
    counterpart: None,
    expects: HOLDS,
};

pub(super) const FIVE: Preset = Preset {
    name: "sealed-orders",
    title: "Signed messages: three generals suffice",
    chapter: Chapter::Byzantine,
    story: "With signed messages, three generals tolerate one traitor. The commander signs conflicting \
        orders, and the lieutenants relay them. Both then hold two orders with his signature, which \
        proves him a traitor, and both retreat.",
    watch: "The commander's signature on both ATTACK and RETREAT.",
    document: r#"
{
  "protocol": "generals",
  "nodes": 3,
  "settings": {"algorithm": "sm", "m": 1},
  "script": [{"do": "corrupt", "node": 0, "behaviour": "split"}] }"#,
    counterpart: Some("three-generals-liar"),
    expects: HOLDS,
};
