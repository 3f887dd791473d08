//! The standard terms that are shown for this system's identifiers.

use super::SPEC;
use quorumscope_engine::text;
use quorumscope_engine::text::display_names::{DisplayNames, RoleName};

pub(crate) const NAMES: DisplayNames = DisplayNames {
    roles: &[
        RoleName::new(&SPEC.roles[0], text!("NameNode"), text!("NameNodes"), "NN"),
        RoleName::new(
            &SPEC.roles[1],
            text!("standby NameNode"),
            text!("standby NameNodes"),
            "SB",
        ),
        RoleName::new(&SPEC.roles[2], text!("DataNode"), text!("DataNodes"), "DN"),
    ],
    properties: &[
        ("durable", text!("Durability")),
        ("readable", text!("Block availability")),
        ("counts", text!("Correct output")),
        ("counted-once", text!("Exactly-once output")),
        ("one-master", text!("No split brain")),
    ],
    choices: &[
        ("placement", "rack-aware", text!("Rack-aware")),
        ("placement", "random", text!("random")),
        ("placement", "in-turn", text!("Round robin")),
        ("backups", "none", text!("No speculation")),
        ("backups", "near-end", text!("Backup tasks")),
        ("backups", "gap", text!("Progress gap")),
        ("backups", "late", text!("LATE scheduler")),
        ("standby", "none", text!("No standby")),
        ("standby", "pair", text!("Standby pair")),
        ("standby", "quorum", text!("Quorum journal")),
    ],
    words: &[
        ("beat", text!("heartbeat")),
        ("store", text!("disk write")),
        ("work", text!("task")),
        ("entered-round", text!("epoch")),
        ("placed", text!("allocated")),
        ("counted", text!("output committed")),
        ("workers that live", text!("live DataNodes")),
        ("blocks short of copies", text!("under-replicated blocks")),
        ("copies on their way", text!("pending replications")),
        ("tasks that count", text!("completed tasks")),
        ("tasks run again", text!("extra task attempts")),
        ("backups", text!("speculative attempts")),
        ("maps away from their block", text!("non-local map tasks")),
        ("taken for dead", text!("DataNodes declared dead")),
        ("changes written", text!("edit log entries")),
        ("maps kept for reduces", text!("stored map outputs")),
        ("tasks done", text!("completed tasks")),
        ("written after, µs", text!("input write time, µs")),
        ("counted after, µs", text!("job completion time, µs")),
        ("shown after, µs", text!("end-to-end time, µs")),
    ],
};
