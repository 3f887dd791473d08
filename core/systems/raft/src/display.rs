//! The standard terms that are shown for this system's identifiers.

use quorumscope_engine::text;
use quorumscope_engine::text::display_names::DisplayNames;

pub(crate) const NAMES: DisplayNames = DisplayNames {
    properties: &[
        ("election-safety", text!("Election Safety")),
        ("one-vote", text!("One vote per term")),
        ("terms-rise", text!("Monotonic terms")),
        ("leader-append-only", text!("Leader Append-Only")),
        ("log-matching", text!("Log Matching")),
        ("leader-completeness", text!("Leader Completeness")),
        ("committed-stays", text!("Durable commits")),
        ("state-machine-safety", text!("State Machine Safety")),
        ("linearizable", text!("Linearizability")),
    ],
    choices: &[
        ("reads", "log", text!("Through the log")),
        ("reads", "index", text!("ReadIndex")),
        ("reads", "local", text!("Local read")),
        ("change", "joint", text!("Joint consensus")),
        ("change", "single", text!("Single server")),
    ],
    words: &[
        ("majority", text!("CheckQuorum")),
        ("written", text!("appended")),
        ("last index", text!("last log index")),
        ("snapshot up to", text!("snapshot index")),
        ("members", text!("configuration")),
        ("follows", text!("follower")),
        ("asks first", text!("pre-candidate")),
        ("leads", text!("leader")),
    ],
    ..DisplayNames::NONE
};
