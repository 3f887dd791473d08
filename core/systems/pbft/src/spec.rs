//! Declares pBFT's `Spec`, the data that the engine needs to run the protocol and to describe a
//! run.
//!
//! The `Spec` lists the roles, message kinds, settings, Byzantine behaviours and properties, most
//! of which are defined in the submodules. This file adds pBFT's terminology, the sentence
//! templates for narration, and the choices open to a visitor who plays a traitor.

mod behaviours;
mod metrics;
pub(crate) mod properties;
pub(crate) mod settings;
pub(crate) mod stages;

use super::{Pbft, kinds, rules};
use crate::stage;
pub(super) use metrics::ALL as METRICS;
pub(crate) use metrics::CLOSED_FORMS;
use quorumscope_bft::spec::{OLD_VALUE_CHOICE, phrases};
pub(crate) use quorumscope_engine::fault::behaviours::SPLIT_CLIENTS;
use quorumscope_engine::model::decision::Decision;
use quorumscope_engine::model::spec::{Choice, Sentences, Spec, Words};
use quorumscope_engine::primitives::membership::Role;
use quorumscope_engine::text;
pub use settings::Settings;
pub(super) use settings::{MACS, read as settings};

/// The key under which a replica's details list its stable checkpoint (section 4.3).
pub(super) const STABLE: &str = "stable checkpoint";

/// The specification of Practical Byzantine Fault Tolerance.
pub const SPEC: &Spec = &Spec::bare::<Pbft>("pbft")
    .title("Practical Byzantine Fault Tolerance (pBFT)")
    .description(
        "Consensus with f Byzantine replicas among 3f + 1: all honest replicas execute the same \
         requests in the same order.",
    )
    .question("How can replicas agree on the order of requests if some of them lie?")
    .source("Castro & Liskov, Practical Byzantine fault tolerance, OSDI 1999")
    .roles(&[
        Role {
            name: "replica",
            plural: "replicas",
            title: "Replicas",
            letter: 'R',
            ..Role::SERVES
        },
        Role {
            corruptible: true,
            ..Role::CLIENT
        },
    ])
    .message_kinds(kinds::KINDS)
    .normal_path(kinds::PATH)
    .rules(rules::ALL)
    .timeouts(&["view", "repeat", "catch-up", "retry"])
    .stages(stages::STAGES)
    .terminology(Words {
        round: Some(text!("view")),
        slot: Some(text!("sequence number")),
        leads: Some(text!("primary")),
        follows: Some(text!("backup")),
        done: "executed",
        ..Words::NONE
    })
    .narration(SENTENCES)
    .parameters(settings::PARAMETERS)
    .validator(settings::check)
    .quorums(Some(settings::quorums))
    .behaviours(behaviours::ALL)
    .properties(properties::ALL)
    .workload(quorumscope_bft::spec::WORKLOAD)
    .reported_facts(&[STABLE])
    .response_bound(settings::answers_within)
    .byzantine_choices(CHOICES)
    .disk_images(&[Choice {
        name: "checkpoint",
        title: "Its last checkpoint",
    }])
    .decision(Some(&DECISION))
    .with_garbled_messages()
    .with_votings()
    .numbers_requests(true)
    .optional_values(true)
    .value_hue(quorumscope_bft::stage::message_hue)
    .phrases(crate::spec::PHRASES)
    .values(&stage::VALUES)
    .labels(LABELS);

/// A scenario that measures the cost of one request, and the number of messages to expect (OSDI
/// 1999, section 4).
const DECISION: Decision = Decision {
    run: |nodes, decides| {
        Some(format!(
            r#"{{"nodes":{nodes},"latency":{{"model":"constant","ms":10}},"workload":{{"requests":{}}}}}"#,
            u8::from(decides)
        ))
    },
    messages: |nodes| {
        let n = f64::from(nodes);
        2.0 * n * n - n + 1.0
    },
    formula: "2n² − n + 1",
};

/// The templates with which narration describes claims and labels in pBFT's terms.
const SENTENCES: Sentences = Sentences {
    asked: "{Who} submits {op}.",
    applied: "{Who} {who:executes|execute} {value} at sequence number {slot}.",
    took_over: "{Who} {who:takes|take} over the state up to sequence number {slot}.",
    rolled_back: "{Who} {who:has|have} lost everything {who:it|they} executed[ after sequence number {slot}].",
    gave_up: "{Who} {who:times|time} out and {who:asks|ask} for view {round}.",
    joined: "{Who} {who:joins|join} the others in asking for view {round}.",
    entered: "{Who} {who:works|work} in view {round} now[, led by {leader}].",
    answered: "{Who} accepts the result of {op}: {by:one replica reports|# replicas agree on} it.",
    request: "[{op}][request {number}][, digest {digest}]",
    slot: "[{value} at ]sequence number {slot} in view {round}[, digest {digest}]",
    state: "[up to sequence number {slot}][, digest {digest}]",
    round: "view {round}",
    null: "a null request (a no-op)",
    ..Sentences::PLAIN
};

/// The ways in which a traitor can alter or withhold a message. `replica::lies` builds the altered
/// messages.
const CHOICES: &[Choice] = &[
    Choice::new("genuine", "the truth"),
    Choice::new("withhold", text!("nothing")),
    Choice::new("null-proposal", "a null request"),
    Choice::new("other-request", "another request"),
    Choice::new("unverifiable", "a request that half of them cannot verify"),
    Choice::RIVAL_VOTE,
    Choice::new("other-digest", "a vote for something that nobody proposed"),
    Choice::EXTRA_VOTE,
    Choice::new("false-result", "a false result"),
    OLD_VALUE_CHOICE,
    Choice::new("empty-view", "an empty NEW-VIEW"),
    Choice::new(
        "hidden-prepared",
        "a VIEW-CHANGE without its prepared certificates",
    ),
    Choice::new(
        "false-prepared",
        "a VIEW-CHANGE with a false prepared certificate",
    ),
    Choice::new("far-view", "a VIEW-CHANGE for a view far ahead"),
    Choice::new("next-number", "the request at the next sequence number"),
    Choice::new("far-number", "the request at a sequence number far ahead"),
    Choice::new("other-state", "the digest of another state"),
    Choice::new("wrong-state", "a wrong state"),
    Choice::new("old-state", "the initial state"),
];

/// The phrases with which sentences describe the arguments of pBFT's Byzantine behaviours.
pub(crate) const PHRASES: &[(&str, &str)] = &[
    ("every_ms", text!("every {value}")),
    ("false-view-change.ahead", text!("views skipped: {value}")),
    ("skipped-numbers.ahead", text!("numbers skipped: {value}")),
    ("state", text!("with the {value}")),
    ("unverified_by", text!("unverified by {value}")),
    ("wrong-state", text!("wrong state")),
    ("old-state", text!("old state")),
    phrases::RESULT,
    phrases::INVENTED,
    phrases::OLD_VALUE,
];

/// The standard terms for the identifiers of timers, kinds of work and facts.
const LABELS: &[(&str, &str)] = &[
    ("repeat", text!("retransmission")),
    ("state", text!("state digest")),
    ("view timeout", text!("view-change timeout")),
    ("messages set aside", text!("buffered messages")),
];
