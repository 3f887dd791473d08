//! The specification of the caching system: roles, message kinds, settings and properties.

mod lessons;
pub(crate) mod metrics;
mod properties;
mod settings;

use super::{Cache, EDGES, kinds, rules};
use quorumscope_engine::fault::Family;
use quorumscope_engine::fault::behaviours::{DELAY, REPLAY, SILENT, WITHHOLD};
use quorumscope_engine::model::membership::{Place, Role};
use quorumscope_engine::model::spec::{Sentences, Spec, Stage, Words};
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::text;

pub(super) use lessons::ALL as LESSONS;
pub(super) use metrics::ALL as METRICS;
pub(super) use settings::Coherence;
pub use settings::Settings;
pub(super) use settings::read as settings;

/// The specification of the caching system.
pub const SPEC: &Spec = &Spec {
    title: "Caching and CDNs",
    says: "Edge caches near the clients store an origin server's data, which cuts latency and origin \
        load at the risk of stale reads.",
    asks: "TTLs, invalidation or leases: how stale may a read be?",
    source: "Nishtala et al., Scaling Memcache at Facebook, NSDI 2013; RFC 9111, HTTP caching",
    roles: ROLES,
    kinds: kinds::KINDS,
    path: kinds::PATH,
    rules: rules::ALL,
    stages: STAGES,
    words: Words {
        slot: Some(text!("key")),
        ..Words::NONE
    },
    sentences: SENTENCES,
    knobs: settings::PARAMETERS,
    meant: settings::implied_default,
    check: settings::check,
    behaviours: &[&SILENT, &WITHHOLD, &DELAY, &REPLAY],
    no_lies: "clients trust the edge caches, and edge caches trust the origin, so nothing is guaranteed \
        if one sends false messages",
    promises: properties::ALL,
    workload: settings::WORKLOAD,
    ..Spec::bare::<Cache>("cache")
};

const ROLES: &[Role] = &[
    Role {
        name: "origin",
        plural: "origins",
        title: "Origin servers",
        letter: 'O',
        place: Place::Tier(0),
        bounds: (1, 1),
        usual: 1,
        ..Role::SERVES
    },
    Role {
        name: "edge",
        plural: "edges",
        title: "Edge caches",
        letter: 'E',
        place: Place::Tier(1),
        bounds: (0, 512),
        usual: 3,
        ..Role::SERVES
    },
    Role {
        place: Place::Tier(2),
        usual: 3,
        ..Role::CLIENT
    },
];

const fn stage(name: &'static str, description: &'static str) -> Stage {
    Stage {
        name,
        says: description,
        firm: false,
    }
}

/// Narration for each step of handling a key, indexed by the constants in `stages`.
const STAGES: &[Stage] = &[
    stage("asked for", "{Who} {who:fetches|fetch} key {slot}."),
    stage(text!("kept"), "{Who} {who:caches|cache} key {slot}."),
    stage(
        text!("given"),
        "{Who} {who:serves|serve} key {slot} from {who:its cache|their caches}.",
    ),
    stage(
        "not kept",
        "{Who} no longer {who:waits|wait} for key {slot}.",
    ),
];

const SENTENCES: Sentences = Sentences {
    asked: "{Who} issues {op}.",
    answered: "{Who} receives the response to {op}.",
    failed: "{Who} gives up on {op}.",
    worked: "{Who} {who:serves|serve} {op}.",
    rolled_back: "{Who} {who:has|have} lost writes.",
    slot: "key {slot}",
    ..Sentences::PLAIN
};

/// After a fault, a client can turn to a spare edge cache [7].
pub(crate) fn may_use_every_edge(scenario: &Scenario) -> bool {
    scenario.settings.name("routing") != Some("near")
        || scenario.cast.count(EDGES) <= scenario.clients()
        || scenario
            .script
            .iter()
            .any(|it| it.fault.family != Family::Control)
}
