//! The named rules of miners and attackers, as traces and narration cite them.

use quorumscope_engine::declarations::cue::Cue;
use quorumscope_engine::model::protocol::About::Number;
use quorumscope_engine::model::protocol::Rule;
use quorumscope_engine::{declare, text};

pub(super) const NAKAMOTO: &str = "Nakamoto, Bitcoin: A Peer-to-Peer Electronic Cash System, 2008";
const ROSENFELD: &str = "Rosenfeld, Analysis of Hashrate-Based Double-Spending, 2014";
const EYAL_SIRER: &str = "Eyal & Sirer, Majority Is Not Enough, 2014";

declare!(
    /// All rules, in the order in which an operation encounters them.
    pub(crate) const ALL: &[&Rule];

    pub(crate) const KEEP: &Rule = Rule::new(text!("keep-tip"), Number)
        .description(
            "{Who} {who:stores|store} block {value}, which is no higher than {who:its|their} tip.",
        )
        .source(NAKAMOTO)
        .narrated(true)
        .term("Longest-chain rule")
        .caption(text!("Fork: block {value} does not extend the chain."));

    pub(crate) const FETCH: &Rule = Rule::new(text!("fetch-ancestor"), Number)
        .description("{Who} {who:lacks|lack} block {value}, and {who:asks|ask} for it.")
        .source(NAKAMOTO)
        .narrated(true)
        .term("Requesting missed blocks")
        .cue(Cue::recovery(
            "{Who} {who:lacks|lack} a block's parent, and {who:asks|ask} for it.",
        ));

    pub(crate) const BEGIN: &Rule = Rule::new(text!("begin-attack"), Number)
        .description(
            "{Who} {who:spends|spend} a coin in the secret block {value}, and {who:pays|pay} a \
             merchant with it too.",
        )
        .source(ROSENFELD)
        .narrated(true)
        .term("Conflicting payment")
        .caption(text!(
            "Attack: {who} {who:tries|try} to spend a coin twice."
        ));

    pub(crate) const WITHHOLD: &Rule = Rule::new(text!("withhold-block"), Number)
        .description("{Who} {who:keeps|keep} block {value} secret.")
        .source(EYAL_SIRER)
        .narrated(true)
        .term("Secret branch");

    pub(crate) const DOUBLE_SPEND: &Rule = Rule::new(text!("double-spend"), Number)
        .description("{Who} {who:publishes|publish} a longer branch without the confirmed payment.")
        .source(ROSENFELD)
        .narrated(true)
        .term("Double spend")
        .caption(text!("Double spend: a longer branch omits the payment."));

    pub(crate) const GIVE_UP: &Rule = Rule::new(text!("abandon-branch"), Number)
        .description(
            "{Who} {who:is|are} too far behind, and {who:abandons|abandon} the secret branch.",
        )
        .source(ROSENFELD)
        .narrated(true)
        .term("Abandoned attack")
        .caption(text!("{Who} {who:abandons|abandon} the secret branch."));

    pub(crate) const RACE: &Rule = Rule::new(text!("start-race"), Number)
        .description(
            "{Who} {who:has|have} lost the lead, and {who:publishes|publish} block {value} to \
             start a race.",
        )
        .source(EYAL_SIRER)
        .narrated(true)
        .term("Block race")
        .caption(text!(
            "Race: {who} {who:publishes|publish} the secret block {value}."
        ));

    pub(crate) const OVERRIDE: &Rule = Rule::new(text!("publish-branch"), Number)
        .description(
            "{Who} {who:publishes|publish} the branch up to {value}, which wins by one block.",
        )
        .source(EYAL_SIRER)
        .narrated(true)
        .term("Overriding the public chain")
        .caption(text!(
            "Attack: {who} {who:publishes|publish} a longer branch."
        ));

    pub(crate) const MATCH: &Rule = Rule::new(text!("match-height"), Number)
        .description(
            "{Who} {who:publishes|publish} only block {value}, and {who:stays|stay} ahead in \
             secret.",
        )
        .source(EYAL_SIRER)
        .narrated(true)
        .term("Matching the public chain");
);

/// The names of the rules that only an attacking miner applies.
pub(crate) const ATTACKS: &[&str] = &[
    BEGIN.name,
    WITHHOLD.name,
    DOUBLE_SPEND.name,
    GIVE_UP.name,
    RACE.name,
    OVERRIDE.name,
    MATCH.name,
];
