//! Declares Raft's `Spec`, the data that the engine needs to run the protocol and to describe a
//! run.
//!
//! The `Spec` lists the roles, message kinds, settings, Byzantine behaviours and properties, most
//! of which are defined in the submodules. This file adds Raft's terminology, the sentence
//! templates for narration, and the choices open to a visitor who plays a traitor.

mod behaviours;
mod metrics;
pub(crate) mod properties;
pub(crate) mod settings;
pub(crate) mod stages;

use super::server::snapshot;
use super::{Raft, kinds, rules, stage};
pub(super) use metrics::ALL as METRICS;
use quorumscope_engine::drawing::illustration::NodePanel;
use quorumscope_engine::drawing::stage::Hue;
use quorumscope_engine::model::decision::Decision;
use quorumscope_engine::model::spec::{Choice, Sentences, Spec, Uses, Words};
use quorumscope_engine::model::workload::{
    ARRIVALS, CONCURRENCY, GAP, KEYS, RATE, READS, REQUEST_BYTES, REQUESTS, ZIPF,
};
use quorumscope_engine::primitives::membership::Role;
use quorumscope_engine::text;
pub use settings::Settings;
pub(super) use settings::{Reads, read as settings};

/// The specification of Raft.
pub const SPEC: &Spec = &Spec::bare::<Raft>("raft")
    .title("Raft consensus")
    .description(
        "A consensus algorithm in which an elected leader replicates a log of commands, tolerating \
         crashes but not Byzantine faults.",
    )
    .question("How do leader election and log replication survive crashes?")
    .source(
        "Ongaro & Ousterhout, In search of an understandable consensus algorithm (extended \
         version), 2014",
    )
    .roles(ROLES)
    .message_kinds(kinds::KINDS)
    .normal_path(kinds::PATH)
    .rules(rules::ALL)
    .timeouts(&["election", "majority", "retry"])
    .stages(stages::STAGES)
    .terminology(Words {
        round: Some(text!("term")),
        slot: Some(text!("index")),
        leads: Some(text!("leader")),
        follows: Some(text!("follower")),
        done: "applied",
        ..Words::NONE
    })
    .narration(SENTENCES)
    .parameters(settings::PARAMETERS)
    .validator(settings::check)
    .quorums(Some(settings::quorums))
    .behaviours(behaviours::ALL)
    .properties(properties::ALL)
    .workload(&[
        REQUESTS,
        GAP,
        READS,
        ARRIVALS,
        RATE,
        KEYS,
        ZIPF,
        CONCURRENCY,
        REQUEST_BYTES,
    ])
    .features(Uses {
        commands: true,
        ..Uses::MESSAGES
    })
    .response_bound(settings::answers_within)
    .decision(Some(&DECISION))
    .byzantine_choices(CHOICES)
    .disk_images(&[Choice {
        name: snapshot::NO_VOTE,
        title: "Everything except its vote",
    }])
    .with_votings()
    .members_setting(Some("voters"))
    .labels_positions(true)
    .value_hue(|_, _, transit| {
        (transit.label.view > 0).then(|| Hue::nth(transit.label.view.into()))
    })
    .phrases(crate::spec::PHRASES)
    .node_panel(NodePanel::Logs(stage::logs::grid))
    .labels(LABELS);

const ROLES: &[Role] = &[
    Role {
        name: "server",
        plural: "servers",
        title: "Servers",
        letter: 'S',
        ..Role::SERVES.default_count(5)
    },
    Role::CLIENT,
];

/// A scenario that measures the cost of one command under an elected leader, and the number of
/// messages to expect. The run ends before the next heartbeat.
const DECISION: Decision = Decision {
    run: |nodes, decides| {
        let ask = if decides {
            r#",{"at_ms":30,"do":"request"}"#
        } else {
            ""
        };
        Some(format!(
            r#"{{"protocol":"raft","nodes":{nodes},"until_ms":100,
                "latency":{{"model":"constant","ms":10}},"workload":{{"requests":0}},
                "settings":{{"no_op":false,"election_min_ms":1000,"election_max_ms":1000}},
                "script":[{{"at_ms":1,"do":"time-out","node":0}}{ask}]}}"#
        ))
    },
    messages: |nodes| 2.0 * f64::from(nodes),
    formula: "2n",
};

/// The templates with which narration describes claims and labels in Raft's terms.
const SENTENCES: Sentences = Sentences {
    asked: "{Who} submits {op}.",
    applied: "{Who} {who:applies|apply} {value}, committed at index {slot}.",
    took_over: "{Who} {who:installs|install} a snapshot up to index {slot}.",
    rolled_back: "{Who} {who:has|have} restarted and will reapply {who:its log|their logs}[ after index {slot}].",
    gave_up: "{Who} {who:times|time} out and {who:starts|start} an election for term {round}.",
    joined: "{Who} {who:receives|receive} TimeoutNow and {who:starts|start} an election for term {round}.",
    entered: "{Who} {who:is|are} now in term {round}[, with {leader} as leader].",
    answered: "{Who} receives the reply to {op}.",
    voted: "{Who} {who:votes|vote} for {node} in term {round}.",
    erased: "{Who} {who:truncates its log|truncate their logs} from index {slot} on.",
    slot: "[{value} at ]index {slot} in term {round}",
    state: "[up to index {slot}]",
    round: "term {round}",
    null: "an empty entry",
    elected: Some(text!("{Who} becomes leader of term {round}.")),
    applied_no_op: Some(text!(
        "{Who} {who:applies|apply} the committed entry at index {slot}, which changes no data."
    )),
    ..Sentences::PLAIN
};

/// The ways in which a traitor can alter or withhold a message. `server::lies` builds the altered
/// messages.
const CHOICES: &[Choice] = &[
    Choice::new("genuine", "the correct message"),
    Choice::new("withhold", text!("nothing")),
    Choice::new("usurp", "a false claim to be leader"),
    Choice::new("false-log", "a false last log index and term"),
    Choice::new("two-stories", "a conflicting entry"),
    Choice::new("beats-only", "no entries"),
    Choice::new("yes-to-all", "a positive reply"),
    Choice::new("huge-terms", "an inflated term"),
    Choice::new("false-answer", "a wrong result"),
];

/// The phrases with which sentences describe the arguments of Raft's Byzantine behaviours.
pub(crate) const PHRASES: &[(&str, &str)] = &[("every_ms", text!("every {value}"))];

/// The standard terms for the identifiers of timers, kinds of work and facts.
const LABELS: &[(&str, &str)] = &[
    ("majority", text!("CheckQuorum")),
    ("last index", text!("last log index")),
    ("snapshot up to", text!("snapshot index")),
    ("members", text!("configuration")),
    ("follows", text!("follower")),
    ("asks first", text!("pre-candidate")),
    ("leads", text!("leader")),
];
