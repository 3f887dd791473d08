//! What the page's first screen says about this system, and the experiments that it offers.

mod accounts;
pub(crate) mod voting;

use crate::kinds;
use crate::quorums::Quorums;
use crate::spec::properties::Agreement;
use crate::spec::{ACCEPTORS, PROPOSERS};
pub(super) use accounts::ACCOUNTS;
use quorumscope_engine::declarations::experiment::{Experiment, on_spare, spare_awaits};
use quorumscope_engine::declarations::overview::{Bound, Phase};
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::text;
use serde_json::json;

pub(super) const PHASES: &[Phase] = &[
    Phase::new(text!("phase" | "Prepare"), &[kinds::PREPARE.name]),
    Phase::new(text!("Promise"), &[kinds::PROMISE.name]),
    Phase::new(text!("Accept"), &[kinds::ACCEPT.name]),
    Phase::new(text!("Accepted"), &[kinds::ACCEPTED.name]),
    Phase::new(text!("Learn"), &[kinds::DECIDED.name]),
];

pub(super) fn bound(scenario: &Scenario) -> Option<Bound> {
    Some(Quorums::of(&scenario.settings, &scenario.membership).bound())
}

pub(super) const EXPERIMENTS: &[Experiment] = &[
    Experiment::inject(text!("Propose another value"), |scenario| {
        let proposer = scenario.membership.nodes_of(PROPOSERS).next_back()?;
        let mut action = json!({ "do": "propose", "node": proposer, "value": "Z" });
        // The proposer knows nothing of the script's ballots, and a lower one would be rejected.
        let ballots = scenario
            .script
            .iter()
            .filter_map(|action| action.args.number("ballot"));
        if let Some(highest) = ballots.max() {
            action["ballot"] = (highest + 1).into();
        }
        let document = scenario.to_value();
        let mut script = document["script"].as_array()?.iter();
        script
            .all(|action| action["value"] != "Z")
            .then_some(action)
    })
    .when(|world| {
        world
            .checker::<Agreement>()
            .is_some_and(|agreement| agreement.chosen > 0)
    })
    .promises("chosen == 1 and (rule(name = adopt, node = target) or before.chosen == 0)"),
    Experiment::inject(text!("Crash an acceptor"), |scenario| {
        on_spare(scenario, "crash", ACCEPTORS)
    })
    .when(|world| spare_awaits(world, ACCEPTORS, "prepare"))
    .promises("lost(kind = prepare, to = target, reason = crashed) and holds(agreement)"),
    Experiment::rerun(text!("Let two proposers compete"), |_| {
        Some(json!({ "script": [], "settings": { "starters": 2, "retry_ms": 200 } }))
    })
    .promises("distinct(sent(kind = prepare, time_ms == 0).from) == 2 and chosen == 1"),
];
