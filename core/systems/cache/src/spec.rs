//! The specification of the caching system: roles, message kinds, settings and properties.
//!
//! Bracketed numbers in comments refer to the rules in `docs/systems/cache.md`.

pub(crate) mod metrics;
pub(crate) mod properties;
pub(crate) mod settings;
pub(crate) mod stages;

use super::{Cache, EDGES, kinds, rules};
use crate::stage::schematic;
pub(super) use metrics::ALL as METRICS;
use quorumscope_engine::drawing::schematic::Schematic;
use quorumscope_engine::fault::Family;
use quorumscope_engine::fault::behaviours::{DELAY, REPLAY, SILENT, WITHHOLD};
use quorumscope_engine::model::spec::{Sentences, Spec, Words};
use quorumscope_engine::primitives::membership::{Place, Role, RoleName};
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::text;
pub use settings::Settings;
pub(super) use settings::{Coherence, read as settings};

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
    .stages(stages::STAGES)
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
    .workload(settings::WORKLOAD)
    .schematic(Schematic::Caches(schematic::build))
    .value_hue(|_, _, _| None)
    .labels(LABELS);

const ROLES: &[Role] = &[
    Role {
        name: "origin",
        plural: "origins",
        title: "Origin servers",
        letter: 'O',
        place: Place::Tier(0),
        bounds: (1, 1),
        shown: Some(RoleName {
            one: text!("origin server"),
            many: text!("origin servers"),
            prefix: "O",
        }),
        ..Role::SERVES.default_count(1)
    },
    Role {
        name: "edge",
        plural: "edges",
        title: "Edge caches",
        letter: 'E',
        place: Place::Tier(1),
        bounds: (0, 512),
        shown: Some(RoleName {
            one: text!("edge cache"),
            many: text!("edge caches"),
            prefix: "E",
        }),
        ..Role::SERVES.default_count(3)
    },
    Role {
        place: Place::Tier(2),
        ..Role::CLIENT.default_count(3)
    },
];

const SENTENCES: Sentences = Sentences {
    asked: "{Who} issues {op}.",
    answered: "{Who} receives the response to {op}.",
    failed: "{Who} gives up on {op}.",
    worked: "{Who} {who:serves|serve} {op}.",
    rolled_back: "{Who} {who:has|have} lost writes.",
    slot: "key {slot}",
    // The initial value is "0", because writes are numbered from 1 and "empty" would suggest a
    // cache without a copy.
    initial_value: "0",
    ..Sentences::PLAIN
};

/// Returns whether every edge cache may receive requests in this scenario. With routing to the
/// nearest cache, a spare cache is idle until a fault makes a client turn to it [7].
pub(crate) fn may_use_every_edge(scenario: &Scenario) -> bool {
    scenario.settings.name(settings::ROUTING.name) != Some("near")
        || scenario.membership.count(EDGES) <= scenario.clients()
        || scenario
            .script
            .iter()
            .any(|action| action.fault.family != Family::Control)
}

/// Maps the identifiers of timers, kinds of work and facts to the standard terms that users see.
const LABELS: &[(&str, &str)] = &[
    ("origin server", text!("origin")),
    ("edge cache", text!("cache")),
    ("edge caches", text!("caches")),
    ("copies", text!("cache entries")),
    ("given from copies", text!("cache hits")),
    ("waited with others", text!("coalesced GETs")),
    ("fetched", text!("cache misses")),
    ("old copies given", text!("expired entries served")),
    ("changes", text!("versions written")),
    ("copies that it knows of", text!("tracked cache entries")),
    ("turned elsewhere", text!("failovers")),
    ("nearest", text!("nearest server")),
];
