//! The specification of the key-value store: roles, message kinds, settings and properties.

mod behaviours;
mod metrics;
pub(crate) mod properties;

use super::{Store, kinds, rules};
use crate::stage::{focus, schematic};
pub(super) use metrics::ALL as METRICS;
pub(crate) use properties::stores;
use quorumscope_engine::drawing::schematic::Schematic;
use quorumscope_engine::model::spec::{Sentences, Spec, Uses, Words};
use quorumscope_engine::primitives::membership::Role;
use quorumscope_engine::text;
pub(super) use settings::{Acks, Versioning, read as settings};
pub use settings::{Settings, Setup};

pub(crate) mod settings;

/// The spec of the replicated store.
pub const SPEC: &Spec = &Spec::bare::<Store>("store")
    .title("Replicated key-value store")
    .description(
        "Each key is stored on N replicas, which are kept consistent by read and write quorums or \
         by primary-backup replication.",
    )
    .question("How large must quorums be to prevent stale reads?")
    .source("Gifford, Weighted voting for replicated data, SOSP 1979")
    .roles(ROLES)
    .message_kinds(kinds::KINDS)
    .normal_path(kinds::PATH)
    .rules(rules::ALL)
    .timeouts(&["silence"])
    .terminology(Words {
        leads: Some(text!("primary")),
        done: "stored",
        ..Words::NONE
    })
    .narration(SENTENCES)
    .parameters(settings::PARAMETERS)
    .derived_default(settings::derived_default)
    .validator(settings::check)
    .behaviours(behaviours::ALL)
    .why_no_false_messages(
        "the store's replicas trust each other, so one false message would void every guarantee",
    )
    .properties(properties::ALL)
    .workload(settings::WORKLOAD)
    .features(Uses {
        clock: true,
        ..Uses::MESSAGES
    })
    // Vector clocks keep concurrent writes instead of ordering them.
    .trade_off(|run| {
        (run.settings.name(settings::STAMP.name) == Some("vector"))
            .then_some(properties::ATOMIC.name)
    })
    .focus(focus)
    .schematic(Schematic::Quorums(schematic::build))
    // Colours stand for versions, which only the labels of messages know.
    .value_hue(|_, _, _| None)
    .summary_rows(|card| card.rows.len())
    .labels(LABELS);

const ROLES: &[Role] = &[
    Role {
        name: "replica",
        plural: "replicas",
        title: "Replicas",
        letter: 'R',
        bounds: (1, 64),
        ..Role::SERVES.default_count(3)
    },
    Role::CLIENT.default_count(2),
];

const SENTENCES: Sentences = Sentences {
    asked: "{Who} issues {op}.",
    answered: "{Who} completes {op}.",
    failed: "{Who} times out on {op}.",
    worked: "{Who} {who:stores|store} {op}.",
    rolled_back: "{Who} {who:has|have} lost writes that {who:it|they} had stored.",
    erased: "{Who} {who:discards|discard} a superseded version.",
    entered: "{Who} {who:follows|follow} a new primary[: {leader}].",
    round: "epoch {round}",
    ..Sentences::PLAIN
};

/// The standard terms for the identifiers of timers, kinds of work and facts.
const LABELS: &[(&str, &str)] = &[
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
];
