//! The named rules of the snapshot algorithms, as traces and narration cite them, and why there are markers.

use quorumscope_engine::declarations::lesson::Reason;
use quorumscope_engine::model::protocol::About::{Number, View};
use quorumscope_engine::shared::rules::rules;
use quorumscope_engine::{t, text};

pub(super) const PAPER: &str = "Chandy & Lamport, Distributed snapshots: determining global states of distributed systems, ACM TOCS 1985";
const BANK: &str = "A rule of this simulator's bank example";

rules! {
    INITIATE = text!("initiate"), "{Who} {who:initiates|initiate} snapshot {round}.", PAPER, View, told;
    FIRST_MARKER = text!("first-marker"), "{Who} {who:receives|receive} the first marker of snapshot {round}, so that channel is empty.", PAPER, View, told;
    LATER_MARKER = text!("later-marker"), "{Who} {who:receives|receive} another marker and {who:stops|stop} recording that channel.", PAPER, View, told;
    OVERDRAWN = text!("overdrawn"), "{Who} {who:skips|skip} a transfer of {value} that exceeds the balance.", BANK, Number, told;
    NO_CHANNEL = text!("no-channel"), "{Who} {who:skips|skip} a transfer of {value} for which there is no channel.", BANK, Number, told;
}

pub(super) const REASONS: &[Reason] = &[Reason {
    kind: "marker",
    says: |_| {
        t!("On a FIFO channel, a marker separates the transfers sent before the sender recorded its balance from those sent after.").into()
    },
}];

/// The textbook term for each rule.
pub(super) const TERMS: &[(&str, &str)] = &[
    ("initiate", "Snapshot initiation"),
    ("first-marker", "First marker"),
    ("later-marker", "Later marker"),
    ("overdrawn", "Insufficient balance"),
    ("no-channel", "Missing channel"),
];
