//! The specification of the load-balanced service: roles, message kinds, settings and properties.
//!
//! Bracketed numbers in comments refer to the rules in `docs/systems/service.md`.

mod behaviours;
mod load;
pub(crate) mod metrics;
pub(crate) mod properties;
pub(crate) mod settings;

use super::{SERVERS, Service, kinds, rules};
use crate::server::Procedure;
use crate::stage::schematic;
pub(super) use metrics::{ALL as METRICS, RENTED};
use quorumscope_engine::drawing::schematic::Schematic;
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::model::spec::{Focus, Machine, Sentences, Spec, Uses, Words};
use quorumscope_engine::model::workload;
use quorumscope_engine::primitives::membership::{Place, Role, RoleName};
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::text;
pub use settings::Settings;
pub(super) use settings::read as settings;

/// The spec of the load-balanced service.
pub const SPEC: &Spec = &Spec::bare::<Service>("service")
    .title("Load balancing and scaling")
    .description(
        "A load balancer spreads client requests over servers; horizontal scaling adds servers, \
         and vertical scaling makes them faster.",
    )
    .question("What causes queues, retries and tail latency?")
    .source(
        "Beyer et al., Site Reliability Engineering, 2016; Dean & Barroso, The tail at scale, CACM \
         2013",
    )
    .roles(ROLES)
    .message_kinds(kinds::KINDS)
    .normal_path(kinds::PATH)
    .rules(rules::ALL)
    .terminology(Words {
        done: "worked",
        ..Words::NONE
    })
    .narration(SENTENCES)
    .parameters(settings::PARAMETERS)
    .validator(settings::check)
    .behaviours(behaviours::ALL)
    .why_no_false_messages(
        "the nodes of this service trust every message, so nothing is guaranteed if one is \
         falsified",
    )
    .properties(properties::ALL)
    .workload(workload::WORKING)
    .features(Uses {
        work: true,
        ..Uses::MESSAGES
    })
    .machine(machine)
    // A second execution does harm only if the procedure is not idempotent.
    .trade_off(|run| {
        (run.settings.name(settings::PROCEDURE.name) != Some("add"))
            .then_some(properties::DONE_ONCE.name)
    })
    .focus(
        |world| match world.scenario().settings.name(settings::PROCEDURE.name) {
            Some("add") => Focus::Property(properties::DONE_ONCE.name),
            _ => Focus::Requests,
        },
    )
    .summary_rows(|card| card.rows.len() - usize::from(card.central))
    .schematic(Schematic::Queues(schematic::build))
    .check_argument(Procedure::check_argument)
    .labels(LABELS);

const ROLES: &[Role] = &[
    Role {
        name: "balancer",
        plural: "balancers",
        title: "Load balancers",
        letter: 'B',
        place: Place::Tier(1),
        bounds: (0, 2),
        shown: Some(RoleName {
            one: text!("load balancer"),
            many: text!("load balancers"),
            prefix: "LB",
        }),
        ..Role::SERVES.default_count(1)
    },
    Role {
        name: "server",
        plural: "servers",
        title: "Servers",
        letter: 'S',
        place: Place::Tier(2),
        bounds: (1, 900),
        ..Role::SERVES
    },
    Role {
        name: "provider",
        plural: "providers",
        title: "External providers",
        letter: 'P',
        place: Place::Tier(3),
        bounds: (0, 2),
        shown: Some(RoleName {
            one: text!("external provider"),
            many: text!("external providers"),
            prefix: "P",
        }),
        ..Role::SERVES.default_count(0)
    },
    Role {
        place: Place::Tier(0),
        ..Role::CLIENT.default_count(4)
    },
];

const SENTENCES: Sentences = Sentences {
    asked: "{Who} sends {op}.",
    answered: "{Who} receives the response to {op}.",
    failed: "{Who} gives up on {op}.",
    degraded: "{Who} receives a fallback response to {op}.",
    worked: "{Who} has processed {op}.",
    suspects: "{Who} {who:takes|take} {node} out of rotation: it fails its health checks.",
    trusts: "{Who} {who:puts|put} {node} back into rotation.",
    round: "health check {round}",
    ..Sentences::PLAIN
};

/// Returns a node's hardware. All nodes have the same number of cores, and only servers vary in
/// speed [1].
fn machine(scenario: &Scenario, node: NodeId) -> Machine {
    let settings = settings::read(&scenario.settings, &scenario.membership);
    let servers = scenario.membership.nodes_of(SERVERS);
    let index = node.0.wrapping_sub(servers.start);
    Machine {
        cores: settings.cores,
        speed_per_mille: if servers.contains(&node.0) {
            settings.speed(index.into())
        } else {
            1000
        },
    }
}

/// Maps the identifiers of timers, kinds of work and facts to the standard terms that users see.
const LABELS: &[(&str, &str)] = &[
    ("external provider", text!("provider")),
    ("external providers", text!("providers")),
    ("probe", text!("health check")),
    ("scale", text!("autoscaling")),
    ("worked", text!("processed")),
    ("servers in", text!("servers in rotation")),
    ("under way by server", text!("outstanding per server")),
    ("in the queue", text!("queue length")),
    ("refused", text!("rejected")),
    ("hedges", text!("hedged requests")),
    ("wasted", text!("wasted responses")),
    ("rented", text!("provisioned servers")),
    ("looks", text!("autoscaling checks")),
    ("paid, µs", text!("billed server time, µs")),
    ("asks", text!("sends requests to")),
    ("degraded", text!("fallbacks received")),
    ("open", text!("outstanding")),
    ("too old", text!("queue timeouts")),
    ("calls", text!("outstanding calls")),
    ("calls without an answer", text!("provider timeouts")),
    ("defaults", text!("fallbacks sent")),
    ("breakers", text!("circuit breakers")),
];
