//! Declares what each Byzantine behaviour needs in order to have a visible effect.
//!
//! Many attacks are open only to a leader. An occasion therefore chooses the traitors and adjusts
//! the scenario so that the behaviour can act, and `needs` tells the user what an attack requires.

use quorumscope_engine::declarations::attack::{Attacks, Occasion, Traitors};
use quorumscope_engine::fault::behaviours::SPLIT_CLIENTS;
use quorumscope_engine::model::parameter::Value;
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::text;

pub(crate) const ATTACKS: Attacks = Attacks {
    leading: &["two-faced", "silent", "fork"],
    follower_lie: Some("double-vote"),
    occasions: OCCASIONS,
    needs: &[
        (
            "two-faced",
            text!("It needs a two-faced leader, and two correct replicas to deceive."),
        ),
        ("equivocate", AS_LEADER),
        ("fork", AS_LEADER),
        ("invalid-block", AS_LEADER),
    ],
};

const AS_LEADER: &str = text!("This attack is possible only for the leader of a view.");

/// Chooses the first leader and the last replicas as traitors, so that the second leader is
/// correct.
const FIRST_AND_LAST: Traitors = Traitors::LedBy(|_| 0);

const OCCASIONS: &[Occasion] = &[
    Occasion {
        behaviours: &["two-faced"],
        description: text!("The first leader is a traitor, and there are two clients."),
        traitors: FIRST_AND_LAST,
        argument: |_| Some((SPLIT_CLIENTS, Value::Flag(true))),
        clients: 2,
        ..Occasion::NONE
    },
    Occasion {
        behaviours: &["equivocate", "invalid-block", "puppet"],
        description: text!("The first leader is a traitor."),
        traitors: FIRST_AND_LAST,
        ..Occasion::NONE
    },
    Occasion {
        behaviours: &["withhold"],
        description: text!("The first leader is a traitor, and sends nothing to replica 1."),
        traitors: FIRST_AND_LAST,
        argument: |scenario| {
            (scenario.servers() > 1).then(|| ("to", Value::Nodes(vec![NodeId(1)])))
        },
        ..Occasion::NONE
    },
    Occasion {
        behaviours: &["fork"],
        description: text!("The second leader is a traitor, so there are blocks to abandon."),
        traitors: Traitors::LedBy(|_| 1),
        ..Occasion::NONE
    },
];
