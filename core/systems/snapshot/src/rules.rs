//! The named rules of the snapshot algorithms, which traces and narration cite.

use quorumscope_engine::model::protocol::About::{Number, View};
use quorumscope_engine::model::protocol::Rule;
use quorumscope_engine::{declare, text};

pub(super) const PAPER: &str = "Chandy & Lamport, Distributed snapshots: determining global states of distributed systems, ACM TOCS 1985";
const BANK: &str = "A rule of this simulator's bank example";

declare!(
    /// All rules, in the order in which an operation encounters them.
    pub(crate) const ALL: &[&Rule];

    pub(crate) const INITIATE: &Rule = Rule::new(text!("initiate"), View)
        .description("{Who} {who:initiates|initiate} snapshot {round}.")
        .source(PAPER)
        .narrated(true)
        .term("Snapshot initiation");

    pub(crate) const FIRST_MARKER: &Rule = Rule::new(text!("first-marker"), View)
        .description(
            "{Who} {who:receives|receive} the first marker of snapshot {round}, so that channel is \
             empty.",
        )
        .source(PAPER)
        .narrated(true)
        .term("First marker")
        .untold();

    pub(crate) const LATER_MARKER: &Rule = Rule::new(text!("later-marker"), View)
        .description(
            "{Who} {who:receives|receive} another marker and {who:stops|stop} recording that \
             channel.",
        )
        .source(PAPER)
        .narrated(true)
        .term("Later marker")
        .caption(text!("Marker: {who} {who:stops|stop} recording a channel."));

    pub(crate) const OVERDRAWN: &Rule = Rule::new(text!("overdrawn"), Number)
        .description("{Who} {who:skips|skip} a transfer of {value} that exceeds the balance.")
        .source(BANK)
        .narrated(true)
        .term("Insufficient balance");

    pub(crate) const NO_CHANNEL: &Rule = Rule::new(text!("no-channel"), Number)
        .description("{Who} {who:skips|skip} a transfer of {value} for which there is no channel.")
        .source(BANK)
        .narrated(true)
        .term("Missing channel");
);
