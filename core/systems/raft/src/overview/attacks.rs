//! Describes how to set up a run of Raft so that each Byzantine behaviour gets a chance to act.
//!
//! Some lies are possible only for a leader, and others only for a follower or a voter. An
//! `Occasion` arranges this by forcing the right servers to time out first. The texts in `needs`
//! tell the user what a behaviour requires.

use quorumscope_engine::declarations::attack::{Attacks, Occasion, Traitors};
use quorumscope_engine::text;
use serde_json::{Value, json};

pub(crate) const ATTACKS: Attacks = Attacks {
    leading: &["two-stories", "silent", "false-answer"],
    follower_lie: None,
    occasions: OCCASIONS,
    needs: &[
        ("two-stories", AS_LEADER),
        ("beats-only", AS_LEADER),
        ("false-answer", AS_LEADER),
        (
            "votes-for-all",
            text!("It needs a candidate that it should refuse."),
        ),
    ],
};

const AS_LEADER: &str = text!("This attack is possible only for the leader.");

const OCCASIONS: &[Occasion] = &[
    Occasion {
        behaviours: &["two-stories", "beats-only", "false-answer", "puppet"],
        description: text!("A traitor times out first, to become the leader."),
        traitors: Traitors::LedBy(|_| 0),
        script: |_| vec![time_out(0)],
        ..Occasion::NONE
    },
    Occasion {
        behaviours: &["usurp", "false-log", "yes-to-all", "huge-terms"],
        description: text!("The first server times out at once, so that the traitors follow it."),
        script: |_| vec![time_out(0)],
        ..Occasion::NONE
    },
    Occasion {
        behaviours: &["votes-for-all"],
        description: text!("Two servers time out together, and ask for votes in the same term."),
        script: |_| vec![time_out(0), time_out(1)],
        ..Occasion::NONE
    },
];

/// Returns a script action that makes a server a candidate at the start of the run.
fn time_out(server: u16) -> Value {
    json!({ "do": "time-out", "node": server })
}
