//! What the page's first screen says about this system, and the experiments that it offers.

mod accounts;
pub(crate) mod voting;

use crate::kinds;
use crate::spec::settings;
pub(super) use accounts::ACCOUNTS;
use quorumscope_engine::declarations::experiment::{Experiment, on_spare};
use quorumscope_engine::declarations::overview::{Occurs, Phase};
use quorumscope_engine::text;
use quorumscope_engine::world::World;
use serde_json::json;

pub(super) const PHASES: &[Phase] = &[
    Phase::new(text!("phase" | "Prepare"), &[kinds::PREPARE.name]),
    Phase::new(text!("Vote"), &[kinds::VOTE_NO.name, kinds::VOTE_YES.name]),
    Phase::new(
        text!("Precommit"),
        &[kinds::PRECOMMIT.name, kinds::PRECOMMIT_ACK.name],
    )
    .occurs(Occurs::Sometimes),
    Phase::new(text!("Decision"), &[kinds::COMMIT.name, kinds::ABORT.name]),
    Phase::new(text!("Acknowledge"), &[kinds::ACK.name]),
    Phase::new(
        text!("Termination"),
        &[
            kinds::DECISION_REQUEST.name,
            kinds::STATE_REQUEST.name,
            kinds::STATE_REPORT.name,
        ],
    )
    .occurs(Occurs::Sometimes),
];

pub(super) const EXPERIMENTS: &[Experiment] = &[
    Experiment::rerun(text!("Remove all faults"), |_| {
        Some(json!({ "script": [] }))
    })
    .promises("committed > 0 and aborted == 0 and in_doubt == 0"),
    Experiment::inject(text!("Crash the coordinator"), |scenario| {
        on_spare(scenario, "crash", 0)
    })
    .when(votes_in_flight)
    .promises(
        "lost(kind = vote-yes) \
            and (in_doubt > 0 or sent(kind = vote-no) or rule(name = take-over))",
    ),
    Experiment::rerun(text!("Let a participant vote no"), |_| {
        Some(json!({ "script": [], "settings": { "vote_no": [1] } }))
    })
    .promises("rule(name = veto) and aborted > 0 and committed == 0"),
    Experiment::rerun(text!("Use three-phase commit"), |scenario| {
        // After a no vote, the third phase would never begin.
        (scenario.settings.number(settings::PHASES.name) != Some(3))
            .then(|| json!({ "settings": { "phases": 3, "vote_no": null } }))
    })
    .promises("in_doubt == 0 and (sent(kind = precommit) or rule(name = take-over))"),
];

/// Returns whether a yes vote is in flight. A crash of the coordinator then leaves the voter in
/// doubt.
fn votes_in_flight(world: &dyn World) -> bool {
    let mut kinds = world.kinds().iter().zip(world.in_flight_by_kind());
    kinds.any(|(kind, count)| kind.name == kinds::VOTE_YES.name && count > 0)
}
