//! What the page's first screen says about this system, and the experiments that it offers.

mod accounts;
pub(crate) mod voting;

pub(super) use accounts::ACCOUNTS;

use crate::quorums::Quorums;
use crate::spec::properties::Agreement;
use crate::spec::{ACCEPTORS, PROPOSERS};
use quorumscope_engine::declarations::experiment::{Experiment, on_spare, spare_awaits};
use quorumscope_engine::declarations::overview::{Brief, Overview, Phase, Topic};
use quorumscope_engine::text;
use serde_json::json;

pub(super) const OVERVIEW: Overview = Overview {
    figures: Some(["first_chosen_ms", "messages"]),
    demos: &[],
    phases: &[
        Phase::new(text!("phase" | "Prepare"), &["prepare"]),
        Phase::new(text!("Promise"), &["promise"]),
        Phase::new(text!("Accept"), &["accept"]),
        Phase::new(text!("Accepted"), &["accepted"]),
        Phase::new(text!("Learn"), &["decided"]),
    ],
    votings: voting::ALL,
    briefs: &[
        Brief::new(
            &["prepare"],
            text!("{who} {who:opens|open} ballot {round}."),
        ),
        Brief::new(
            &["promise"],
            text!("{who:an acceptor promises|acceptors promise} ballot {round}."),
        ),
        Brief::new(&["accept"], text!("{who} {who:proposes|propose} {value}.")),
        Brief::new(
            &["accepted"],
            text!("{who:an acceptor accepts|acceptors accept} {value}."),
        ),
        Brief::new(&["decided"], text!("the learners are told {value}.")),
        Brief::new(
            &["rule:adopt"],
            text!("{who} must adopt {value}, accepted earlier."),
        ),
        Brief::new(
            &["action:propose"],
            text!("{Node} wants the value {value}."),
        ),
    ],
    bound: |scenario| Some(Quorums::of(&scenario.settings, &scenario.membership).bound()),
    violations: &[("learned-chosen", text!("Unchosen value learned"))],
    ..Overview::of(Topic::Consensus)
};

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
    .when(|world| world.checker::<Agreement>().is_some_and(|it| it.chosen > 0))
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
