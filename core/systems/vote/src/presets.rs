//! The presets of the vote.

use quorumscope_engine::declarations::preset::{Chapter, Expect, Preset};

/// The vote's presets, in the order in which the page lists them.
pub(super) const ALL: &[&Preset] = &[&DEFAULT, &SLOW, &HEALED, &COIN];

const DECIDED: Expect = Expect {
    breaks: &[],
    answered: (0, 0),
    view: (0, u32::MAX),
    drops: &[],
};

const DEFAULT: Preset = Preset {
    name: "a-vote",
    title: "Binary consensus",
    chapter: Chapter::Normal,
    story: "Binary consensus among three processes: two start with 1, one with 0. Each waits for only \
        one other, because the third may have crashed. So the order of messages determines the \
        decision.",
    watch: "Which value is decided. Another random seed may give the other.",
    document: r#"
{
  "protocol": "vote" }"#,
    counterpart: None,
    expects: DECIDED,
};

const SLOW: Preset = Preset {
    name: "four-slow-links",
    title: "FLP: a run that never decides",
    chapter: Chapter::Timing,
    story: "No process crashes and no message is lost, but four messages per round arrive 20 ms late. \
        This schedule preserves bivalence: after every round, both 0 and 1 can still be decided. It \
        illustrates the FLP impossibility result.",
    watch: "Two processes hold 1 and one holds 0, round after round.",
    document: r#"
{
  "protocol": "vote",
  "until_ms": 10000,
  "latency": {"model": "constant", "ms": 10},
  "script": [
    {"do": "slow", "from": 0, "to": 1, "kinds": ["report-0", "report-1"], "extra_ms": 20},
    {"do": "slow", "from": 1, "to": 2, "kinds": ["report-0", "report-1"], "extra_ms": 20},
    {"do": "slow", "from": 0, "to": 2, "kinds": ["propose-0", "propose-1", "propose-none"], "extra_ms": 20},
    {"do": "slow", "from": 1, "to": 0, "kinds": ["propose-0", "propose-1", "propose-none"], "extra_ms": 20}] }"#,
    counterpart: None,
    expects: DECIDED,
};

const HEALED: Preset = Preset {
    name: "four-slow-links-healed",
    title: "Partial synchrony: termination once delays end",
    chapter: Chapter::Timing,
    story: "The same four links are slow, but only for 500 ms. Then the algorithm terminates. FLP says \
        that a run without a decision exists, not that it is likely.",
    watch: "The rounds after 500 ms.",
    document: r#"
{
  "protocol": "vote",
  "until_ms": 10000,
  "latency": {"model": "constant", "ms": 10},
  "script": [
    {"do": "slow", "from": 0, "to": 1, "kinds": ["report-0", "report-1"], "extra_ms": 20, "until_ms": 500},
    {"do": "slow", "from": 1, "to": 2, "kinds": ["report-0", "report-1"], "extra_ms": 20, "until_ms": 500},
    {"do": "slow", "from": 0, "to": 2, "kinds": ["propose-0", "propose-1", "propose-none"], "extra_ms": 20, "until_ms": 500},
    {"do": "slow", "from": 1, "to": 0, "kinds": ["propose-0", "propose-1", "propose-none"], "extra_ms": 20, "until_ms": 500}] }"#,
    counterpart: None,
    expects: DECIDED,
};

const COIN: Preset = Preset {
    name: "a-coin-ends-it",
    title: "Ben-Or's algorithm: randomized consensus",
    chapter: Chapter::Timing,
    story: "The same four links stay slow. In Ben-Or's algorithm, a process that receives only \
        PROPOSE(?) tosses a coin for its next value. FLP covers only deterministic algorithms: this \
        one terminates with probability 1.",
    watch: "The coin tosses, and how many rounds a decision takes.",
    document: r#"
{
  "protocol": "vote",
  "until_ms": 10000,
  "latency": {"model": "constant", "ms": 10},
  "settings": {"coin": true},
  "script": [
    {"do": "slow", "from": 0, "to": 1, "kinds": ["report-0", "report-1"], "extra_ms": 20},
    {"do": "slow", "from": 1, "to": 2, "kinds": ["report-0", "report-1"], "extra_ms": 20},
    {"do": "slow", "from": 0, "to": 2, "kinds": ["propose-0", "propose-1", "propose-none"], "extra_ms": 20},
    {"do": "slow", "from": 1, "to": 0, "kinds": ["propose-0", "propose-1", "propose-none"], "extra_ms": 20}] }"#,
    counterpart: None,
    expects: DECIDED,
};
