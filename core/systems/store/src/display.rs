//! The standard terms that are shown for this system's identifiers.

use quorumscope_engine::text;
use quorumscope_engine::text::display_names::DisplayNames;

pub(crate) const NAMES: DisplayNames = DisplayNames {
    properties: &[
        ("kept", text!("Durability")),
        ("available", text!("Availability")),
    ],
    choices: &[
        ("mode", "quorum", text!("Quorum")),
        ("mode", "primary", text!("Primary-backup")),
        ("ask", "all", text!("All replicas")),
        ("ask", "exact", text!("Exact quorum")),
        ("stamp", "read-first", text!("Read before write")),
        ("stamp", "own", text!("Client counter")),
        ("stamp", "clock", text!("Timestamp")),
        ("stamp", "vector", text!("Vector clock")),
        ("ack", "one", text!("Primary only")),
        ("ack", "majority", text!("Majority")),
        ("ack", "all", text!("All replicas")),
        ("failover", "none", text!("No failover")),
        ("failover", "timeout", text!("On timeout")),
    ],
    words: &[
        ("compare", text!("anti-entropy")),
        ("hand-over", text!("hinted handoff")),
        ("beat", text!("heartbeat")),
        ("ship", text!("replication")),
        ("silence", text!("failover")),
        ("entered-round", text!("epoch")),
        ("answered", text!("completed")),
        ("replicas brought up to date", text!("read repairs")),
        ("kept for others", text!("hinted writes held")),
        ("asks", text!("presumed primary")),
    ],
    ..DisplayNames::NONE
};
