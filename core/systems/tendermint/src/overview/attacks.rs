//! Describes how to set up a run of Tendermint so that each Byzantine behaviour gets a chance to
//! act.
//!
//! Many lies are possible only in certain situations. A validator can ignore its lock, for example,
//! only if a later round proposes another value. An `Occasion` creates such a situation: it chooses
//! the traitors, and adds any clients, settings or faults that are needed. The texts in `needs`
//! tell the user what a behaviour requires.

use crate::spec::settings;
use quorumscope_engine::base::quorum::Quorums;
use quorumscope_engine::base::time::Span;
use quorumscope_engine::declarations::attack::{Attacks, Occasion, Traitors};
use quorumscope_engine::fault::behaviours::SPLIT_CLIENTS;
use quorumscope_engine::model::parameter::Value;
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::text;
use serde_json::json;

pub(crate) const ATTACKS: Attacks = Attacks {
    leading: &["two-faced", "silent", "amnesia"],
    follower_lie: Some("double-vote"),
    occasions: OCCASIONS,
    needs: &[
        (
            "two-faced",
            text!("It needs a two-faced proposer, and two correct validators to deceive."),
        ),
        (
            "equivocate",
            text!("This attack is possible only for the proposer."),
        ),
        (
            "invalid-block",
            text!("This attack is possible only for the proposer."),
        ),
        (
            "false-polka",
            text!("This attack is possible only for the proposer of a round after the first."),
        ),
        (
            "amnesia",
            text!("It must lock a value, and a later round must propose another."),
        ),
    ],
};

/// Makes traitors of the first proposer and the last validators, so that the next round has a
/// correct proposer.
const FIRST_AND_LAST: Traitors = Traitors::LedBy(|_| 0);

/// How long the first decision stays hidden from the other validators. Gossip is delayed by the
/// same time.
const HIDDEN_MS: u64 = 3000;

const OCCASIONS: &[Occasion] = &[
    Occasion {
        behaviours: &["two-faced"],
        description: text!("The first proposer is a traitor, and there are two clients."),
        traitors: FIRST_AND_LAST,
        argument: |_| Some((SPLIT_CLIENTS, Value::Flag(true))),
        clients: 2,
        ..Occasion::NONE
    },
    Occasion {
        behaviours: &["equivocate", "invalid-block", "puppet"],
        description: text!("The first proposer is a traitor."),
        traitors: Traitors::From(0),
        ..Occasion::NONE
    },
    Occasion {
        behaviours: &["withhold"],
        description: text!("The first proposer is a traitor, and sends nothing to validator 1."),
        traitors: FIRST_AND_LAST,
        argument: |scenario| {
            (scenario.servers() > 1).then(|| ("to", Value::Nodes(vec![NodeId(1)])))
        },
        ..Occasion::NONE
    },
    HIDDEN_DECISION,
    Occasion {
        behaviours: &["false-polka"],
        traitors: Traitors::LedBy(|_| 1),
        ..HIDDEN_DECISION
    },
];

const HIDDEN_DECISION: Occasion = Occasion {
    behaviours: &["amnesia"],
    description: text!(
        "Only validator 0 decides in round 0, and round 1 proposes another request."
    ),
    clients: 2,
    setting: Some((
        settings::GOSSIP_MS.name,
        &Value::Span(Span::from_ms(HIDDEN_MS)),
    )),
    script: hide_first_decision,
    ..Occasion::NONE
};

/// Returns a script in which only validator 0 decides in round 0.
///
/// Validator 0 proposes one client's request to a bare quorum, and its precommit reaches nobody
/// else. Validator 1, the next proposer, is outside that quorum and knows only the other client's
/// request.
fn hide_first_decision(scenario: &Scenario) -> Vec<serde_json::Value> {
    let n = u32::from(scenario.servers());
    let outsiders = 1..=n - Quorums::supermajority(n).quorum;
    if outsiders.is_empty() {
        return Vec::new();
    }
    // Nodes n and n + 1 are the two clients. Each client's first request misses one of the first
    // two proposers.
    let common_cuts = [
        json!({ "do": "cut", "from": n, "to": 1, "until_ms": 1 }),
        json!({ "do": "cut", "from": n + 1, "to": 0, "until_ms": 1 }),
        json!({ "do": "cut", "from": 0, "kinds": ["precommit"], "until_ms": HIDDEN_MS }),
    ];
    let cut_proposal_to = |to| json!({ "do": "cut", "from": 0, "to": to, "kinds": ["proposal"], "until_ms": HIDDEN_MS });
    common_cuts
        .into_iter()
        .chain(outsiders.map(cut_proposal_to))
        .collect()
}
