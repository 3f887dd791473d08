//! What the page's first screen says about this system, and the experiments that it offers.

mod accounts;

pub(super) use accounts::ACCOUNTS;

use quorumscope_engine::declarations::experiment::{Experiment, last_uncrashed};
use quorumscope_engine::declarations::overview::{Brief, Overview, Topic};
use quorumscope_engine::text;
use serde_json::json;

pub(super) const OVERVIEW: Overview = Overview {
    figures: Some(["duration_ms", "messages"]),
    violations: &[
        ("consistent-cut", text!("Inconsistent cut")),
        ("conservation", text!("Wrong total")),
    ],
    briefs: &[
        // Other steps tell these.
        Brief::new(
            &["action:transfer", "action:snapshot", "rule:first-marker"],
            "",
        ),
        Brief::new(
            &["transfer"],
            text!("Transfer: {who} {who:sends|send} {value}."),
        ),
        Brief::new(
            &["stage:recorded"],
            text!("Snapshot: {who} {who:records|record} {value}."),
        ),
        Brief::new(
            &["marker"],
            text!("Marker: {who} {who:marks|mark} each outgoing channel."),
        ),
        Brief::new(
            &["stage:in-channel"],
            text!("Channel: {who} {who:records|record} {value} as in transit."),
        ),
        Brief::new(
            &["rule:later-marker"],
            text!("Marker: {who} {who:stops|stop} recording a channel."),
        ),
    ],
    ..Overview::of(Topic::Time)
};

pub(super) const EXPERIMENTS: &[Experiment] = &[
    Experiment::rerun(text!("Leave out the markers"), |_| {
        Some(json!({ "settings": { "algorithm": "naive" } }))
    })
    .promises("violated(conservation)"),
    Experiment::inject(text!("Transfer money"), |_| {
        Some(json!({ "do": "transfer", "node": 0, "to": 1, "amount": 5 }))
    })
    .promises("count(delivered(kind = transfer)) == before.count(delivered(kind = transfer)) + 1"),
    Experiment::inject(text!("Take another snapshot"), |scenario| {
        // With a number that is in use, the node would only join that snapshot.
        let ids = scenario
            .script
            .iter()
            .filter_map(|action| action.args.number("id"));
        let id = ids.max().unwrap_or(1) + 1;
        Some(json!({ "do": "snapshot", "node": last_uncrashed(scenario)?, "id": id }))
    })
    .promises("snapshots == before.snapshots + 1"),
];
