//! The named rules of miners and attackers, as traces and narration cite them.

use quorumscope_engine::declarations::lesson::Reason;
use quorumscope_engine::model::protocol::About::Number;
use quorumscope_engine::shared::rules::rules;
use quorumscope_engine::{t, text};

pub(super) const NAKAMOTO: &str = "Nakamoto, Bitcoin: A Peer-to-Peer Electronic Cash System, 2008";
const ROSENFELD: &str = "Rosenfeld, Analysis of Hashrate-Based Double-Spending, 2014";
const EYAL_SIRER: &str = "Eyal & Sirer, Majority Is Not Enough, 2014";

rules! {
    KEEP = text!("keep-tip"), "{Who} {who:stores|store} block {value}, which is no higher than {who:its|their} tip.", NAKAMOTO, Number, told;
    FETCH = text!("fetch-ancestor"), "{Who} {who:lacks|lack} block {value}, and {who:asks|ask} for it.", NAKAMOTO, Number, told;
    BEGIN = text!("begin-attack"), "{Who} {who:spends|spend} a coin in the secret block {value}, and {who:pays|pay} a merchant with it too.", ROSENFELD, Number, told;
    WITHHOLD = text!("withhold-block"), "{Who} {who:keeps|keep} block {value} secret.", EYAL_SIRER, Number, told;
    DOUBLE_SPEND = text!("double-spend"), "{Who} {who:publishes|publish} a longer branch without the confirmed payment.", ROSENFELD, Number, told;
    GIVE_UP = text!("abandon-branch"), "{Who} {who:is|are} too far behind, and {who:abandons|abandon} the secret branch.", ROSENFELD, Number, told;
    RACE = text!("start-race"), "{Who} {who:has|have} lost the lead, and {who:publishes|publish} block {value} to start a race.", EYAL_SIRER, Number, told;
    OVERRIDE = text!("publish-branch"), "{Who} {who:publishes|publish} the branch up to {value}, which wins by one block.", EYAL_SIRER, Number, told;
    MATCH = text!("match-height"), "{Who} {who:publishes|publish} only block {value}, and {who:stays|stay} ahead in secret.", EYAL_SIRER, Number, told;
}

pub(super) const REASONS: &[Reason] = &[Reason {
    kind: "block",
    says: |_| t!("There is no vote: a miner accepts a block by mining on top of it.").into(),
}];

/// The textbook term for each rule.
pub(super) const TERMS: &[(&str, &str)] = &[
    ("keep-tip", "Longest-chain rule"),
    ("fetch-ancestor", "Requesting missed blocks"),
    ("begin-attack", "Conflicting payment"),
    ("withhold-block", "Secret branch"),
    ("double-spend", "Double spend"),
    ("abandon-branch", "Abandoned attack"),
    ("start-race", "Block race"),
    ("publish-branch", "Overriding the public chain"),
    ("match-height", "Matching the public chain"),
];

/// The moves of an attacking miner.
pub(crate) const ATTACKS: &[&str] = &[
    BEGIN.name,
    WITHHOLD.name,
    DOUBLE_SPEND.name,
    GIVE_UP.name,
    RACE.name,
    OVERRIDE.name,
    MATCH.name,
];
