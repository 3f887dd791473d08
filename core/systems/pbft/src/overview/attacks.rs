//! Describes how to set up a run so that each Byzantine behaviour gets a chance to act.
//!
//! Many lies are possible only in certain situations. A replica can falsify a NEW-VIEW, for
//! example, only if a view change makes it primary. An `Occasion` creates such a situation: it
//! chooses the traitors, and adds any clients, settings or faults that are needed. The texts in
//! `needs` tell the user what a behaviour requires.

use quorumscope_engine::declarations::attack::{Attacks, Occasion, Traitors};
use quorumscope_engine::fault::behaviours::SPLIT_CLIENTS;
use quorumscope_engine::model::parameter::Value;
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::text;
use serde_json::json;

pub(crate) const ATTACKS: Attacks = Attacks {
    leading: &["two-faced", "silent", "corrupt-reply"],
    follower_lie: Some("double-vote"),
    occasions: OCCASIONS,
    needs: &[
        (
            "two-faced",
            text!("It needs a two-faced primary, and two correct replicas to deceive."),
        ),
        ("equivocate", AS_PRIMARY),
        ("slow-primary", AS_PRIMARY),
        ("skipped-numbers", AS_PRIMARY),
        (
            "ignored-client",
            text!("This attack is possible only when that client's request reaches the traitor."),
        ),
        (
            "hiding-view-change",
            text!("It needs a view change after a request is prepared."),
        ),
        (
            "lying-new-view",
            text!("It must become primary after a request is prepared."),
        ),
        ("lying-checkpoint", text!("It needs a checkpoint.")),
        (
            "lying-state",
            text!("It needs a lagging replica that asks it for the state."),
        ),
    ],
};

const AS_PRIMARY: &str = text!("This attack is possible only for the primary.");

/// Makes traitors of the primary and the last replicas, so that one view change brings a correct
/// primary.
const PRIMARY_AND_LAST: Traitors = Traitors::LedBy(|_| 0);

const CHECKPOINT_EACH: Option<(&str, &Value)> = Some(("checkpoint_interval", &Value::Number(1)));

const OCCASIONS: &[Occasion] = &[
    Occasion {
        behaviours: &["two-faced"],
        description: text!("The primary is a traitor, and there are two clients."),
        traitors: PRIMARY_AND_LAST,
        argument: |_| Some((SPLIT_CLIENTS, Value::Flag(true))),
        clients: 2,
        ..Occasion::NONE
    },
    Occasion {
        behaviours: &["equivocate", "slow-primary", "skipped-numbers", "puppet"],
        description: text!("The primary is a traitor."),
        traitors: Traitors::From(0),
        ..Occasion::NONE
    },
    Occasion {
        behaviours: &["withhold"],
        description: text!("The primary is a traitor, and sends nothing to replica 1."),
        traitors: PRIMARY_AND_LAST,
        argument: |scenario| {
            (scenario.servers() > 1).then(|| ("to", Value::Nodes(vec![NodeId(1)])))
        },
        ..Occasion::NONE
    },
    Occasion {
        behaviours: &["ignored-client"],
        description: text!("The primary is a traitor, and serves only one of two clients."),
        traitors: Traitors::From(0),
        clients: 2,
        ..Occasion::NONE
    },
    Occasion {
        behaviours: &["hiding-view-change"],
        description: text!("A lost PRE-PREPARE forces a view change."),
        script: lose_second_proposal,
        ..Occasion::NONE
    },
    Occasion {
        behaviours: &["lying-new-view"],
        description: text!(
            "A lost PRE-PREPARE forces a view change, and the next primary is a traitor."
        ),
        traitors: Traitors::From(1),
        script: lose_second_proposal,
        ..Occasion::NONE
    },
    Occasion {
        behaviours: &["lying-checkpoint"],
        description: text!("The replicas take a checkpoint after every request."),
        setting: CHECKPOINT_EACH,
        ..Occasion::NONE
    },
    Occasion {
        behaviours: &["lying-state"],
        description: text!(
            "The last replica is cut off, misses a checkpoint and must fetch the state."
        ),
        traitors: Traitors::From(0),
        setting: CHECKPOINT_EACH,
        script: |scenario| {
            vec![json!({ "do": "isolate", "node": scenario.servers() - 1, "until_ms": 1500 })]
        },
        ..Occasion::NONE
    },
];

/// Returns a script that forces a view change once the first request is prepared, by dropping the
/// second PRE-PREPARE. The interval contains that proposal at every latency that causes no view
/// change by itself.
fn lose_second_proposal(_: &Scenario) -> Vec<serde_json::Value> {
    vec![
        json!({ "do": "omit", "node": 0, "kinds": ["pre-prepare"], "at_ms": 400, "until_ms": 3000 }),
    ]
}
