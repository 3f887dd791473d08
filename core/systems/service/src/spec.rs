//! The specification of the load-balanced service: roles, message kinds, settings and properties.

mod behaviours;
mod load;
pub(crate) mod metrics;
mod properties;
mod settings;

use super::{SERVERS, Service, kinds, rules};
use quorumscope_engine::model::membership::{Place, Role};
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::model::spec::{Machine, Sentences, Spec, Uses, Words};
use quorumscope_engine::model::workload;
use quorumscope_engine::scenario::Scenario;

pub(super) use metrics::{ALL as METRICS, RENTED};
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
    .machine(machine);

const ROLES: &[Role] = &[
    Role {
        name: "balancer",
        plural: "balancers",
        title: "Load balancers",
        letter: 'B',
        place: Place::Tier(1),
        bounds: (0, 2),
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

/// A node's hardware. All nodes have the same number of cores; only servers vary in speed [1].
fn machine(scenario: &Scenario, node: NodeId) -> Machine {
    let settings = settings::read(&scenario.settings, &scenario.membership);
    let servers = scenario.membership.nodes_of(SERVERS);
    let index = node.0.wrapping_sub(servers.start);
    Machine {
        cores: settings.cores,
        speed_per_mille: match servers.contains(&node.0) {
            true => settings.speed(index.into()),
            false => 1000,
        },
    }
}
