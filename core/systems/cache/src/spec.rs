//! The specification of the caching system: roles, message kinds, settings and properties.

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

pub(super) use metrics::ALL as METRICS;
pub(super) use settings::Coherence;
pub use settings::Settings;
pub(super) use settings::read as settings;

/// The specification of the caching system.
pub const SPEC: &Spec = &Spec::bare::<Cache>("cache")
    .title("Caching and CDNs")
    .description(
        "Edge caches near the clients store an origin server's data, which cuts latency and origin \
         load at the risk of stale reads.",
    )
    .question("TTLs, invalidation or leases: how stale may a read be?")
    .source("Nishtala et al., Scaling Memcache at Facebook, NSDI 2013; RFC 9111, HTTP caching")
    .roles(ROLES)
    .message_kinds(kinds::KINDS)
    .normal_path(kinds::PATH)
    .rules(rules::ALL)
    .stages(STAGES)
    .terminology(Words {
        slot: Some(text!("key")),
        ..Words::NONE
    })
    .narration(SENTENCES)
    .parameters(settings::PARAMETERS)
    .derived_default(settings::implied_default)
    .validator(settings::check)
    .behaviours(&[&SILENT, &WITHHOLD, &DELAY, &REPLAY])
    .why_no_false_messages(
        "clients trust the edge caches, and edge caches trust the origin, so nothing is guaranteed \
         if one sends false messages",
    )
    .properties(properties::ALL)
    .workload(settings::WORKLOAD);

const ROLES: &[Role] = &[
    Role {
        name: "origin",
        plural: "origins",
        title: "Origin servers",
        letter: 'O',
        place: Place::Tier(0),
        bounds: (1, 1),
        ..Role::SERVES.default_count(1)
    },
    Role {
        name: "edge",
        plural: "edges",
        title: "Edge caches",
        letter: 'E',
        place: Place::Tier(1),
        bounds: (0, 512),
        ..Role::SERVES.default_count(3)
    },
    Role {
        place: Place::Tier(2),
        ..Role::CLIENT.default_count(3)
    },
];

/// Narration for each step of handling a key, indexed by the constants in `stages`.
const STAGES: &[Stage] = &[
    Stage::new("asked for").description("{Who} {who:fetches|fetch} key {slot}."),
    Stage::new(text!("kept")).description("{Who} {who:caches|cache} key {slot}."),
    Stage::new(text!("given"))
        .description("{Who} {who:serves|serve} key {slot} from {who:its cache|their caches}."),
    Stage::new("not kept").description("{Who} no longer {who:waits|wait} for key {slot}."),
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
        || scenario.membership.count(EDGES) <= scenario.clients()
        || scenario
            .script
            .iter()
            .any(|action| action.fault.family != Family::Control)
}
