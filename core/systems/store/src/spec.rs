//! The specification of the key-value store: roles, message kinds, settings and properties.

mod behaviours;
mod lessons;
mod metrics;
mod properties;

pub(crate) use properties::stores;

mod settings;

use super::{Store, kinds, rules};
use quorumscope_engine::model::membership::Role;
use quorumscope_engine::model::spec::{Sentences, Spec, Uses, Words};
use quorumscope_engine::text;

pub(super) use lessons::LESSONS;
pub(super) use metrics::ALL as METRICS;
pub(super) use settings::read as settings;
pub(super) use settings::{Acks, Versioning};
pub use settings::{Settings, Setup};

/// The spec of the replicated store.
pub const SPEC: &Spec = &Spec {
    title: "Replicated key-value store",
    says: "Each key is stored on N replicas, which are kept consistent by read and write quorums or by \
        primary-backup replication.",
    asks: "How large must quorums be to prevent stale reads?",
    source: "Gifford, Weighted voting for replicated data, SOSP 1979",
    roles: ROLES,
    kinds: kinds::KINDS,
    path: kinds::PATH,
    rules: rules::ALL,
    alarms: &["silence"],
    words: Words {
        leads: Some(text!("primary")),
        done: "stored",
        ..Words::NONE
    },
    sentences: SENTENCES,
    knobs: settings::PARAMETERS,
    meant: settings::derived_default,
    check: settings::check,
    behaviours: behaviours::ALL,
    no_lies: "the store's replicas trust each other, so one false message would void every guarantee",
    promises: properties::ALL,
    workload: settings::WORKLOAD,
    uses: Uses {
        clock: true,
        ..Uses::MESSAGES
    },
    ..Spec::bare::<Store>("store")
};

const ROLES: &[Role] = &[
    Role {
        name: "replica",
        plural: "replicas",
        title: "Replicas",
        letter: 'R',
        bounds: (1, 64),
        usual: 3,
        ..Role::SERVES
    },
    Role {
        usual: 2,
        ..Role::CLIENT
    },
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
