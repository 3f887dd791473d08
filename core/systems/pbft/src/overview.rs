//! What the page's first screen says about this system, and the experiments that it offers.

mod accounts;
mod attacks;
mod twins;

pub(super) use attacks::ATTACKS;
pub(crate) mod voting;

pub(super) use accounts::ACCOUNTS;

use quorumscope_bft::overview::{crash_leader, enough_servers, lying_leader, too_many_traitors};
use quorumscope_engine::declarations::experiment::Experiment;
use quorumscope_engine::declarations::overview::{
    Bound, Brief, Occurs, Overview, Phase, Speech, Topic,
};
use quorumscope_engine::model::parameter::Value;
use quorumscope_engine::model::workload::REQUESTS;
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::text;

pub(super) const OVERVIEW: Overview = Overview {
    figures: None,
    demos: &[],
    phases: &[
        Phase::new(text!("Request"), &["request"]),
        Phase::new(text!("Pre-prepare"), &["pre-prepare"]),
        Phase::new(text!("phase" | "Prepare"), &["prepare"]),
        Phase::new(text!("phase" | "Commit"), &["commit"]),
        Phase::new(text!("Reply"), &["reply"]),
        Phase::new(text!("View change"), &["view-change", "new-view"]).occurs(Occurs::LeaderChange),
    ],
    votings: voting::ALL,
    briefs: &[
        Brief::REQUEST,
        Brief::of(
            Speech::Proposal,
            &["pre-prepare"],
            text!("the primary proposes {first}."),
        ),
        Brief::of(
            Speech::Vote,
            &["prepare"],
            text!("{who:a backup votes|backups vote} for {first}."),
        ),
        Brief::of(
            Speech::Confirmation,
            &["commit"],
            text!("replicas confirm that {first|a request} got a quorum."),
        ),
        Brief::new(
            &["reply"],
            text!("{who:a replica sends|replicas send} the result."),
        ),
        Brief::new(
            &["view-change"],
            text!("{who:a replica calls|replicas call} for a new primary."),
        ),
        Brief::new(&["new-view"], text!("{who} takes over.")),
    ],
    bound: |scenario| Some(Bound::byzantine(scenario, 3, 1)),
    violations: &[
        ("reads", text!("Stale read")),
        ("unmoved", text!("Forced view change")),
        (
            "prepared-uniqueness",
            text!("Conflicting prepared requests"),
        ),
        ("committed-local", text!("Unsafe commit")),
        ("exactly-once", text!("Duplicate execution")),
        ("answer", text!("Wrong reply")),
    ],
    ..Overview::of(Topic::Consensus)
};

/// Later requests would distract from the two that a lie is about.
fn with_one_request_each(mut scenario: Scenario) -> Scenario {
    scenario.workload.0.insert(REQUESTS.name, Value::Number(1));
    scenario
}

pub(super) const EXPERIMENTS: &[Experiment] = &[
    crash_leader(text!("Crash the primary")),
    Experiment::edit(text!("Let the primary lie"), |it| {
        lying_leader(&ATTACKS, it).map(with_one_request_each)
    })
    .promises("count(sent(kind = pre-prepare, from = 0, sequence = 1)) > 1 and holds(agreement)"),
    Experiment::edit(text!("Add too many traitors"), |it| {
        too_many_traitors(&ATTACKS, it)
    })
    .promises("violated(agreement)"),
    Experiment::edit(text!("Add enough replicas"), |it| {
        enough_servers(&ATTACKS, it)
    })
    .promises("byzantine == before.byzantine and holds and all_answered"),
    Experiment::edit(text!("Play a Byzantine node"), |scenario| {
        Some(ATTACKS.with_only_traitors(scenario, 1, "puppet"))
    })
    .promises("awaited > 0"),
];
