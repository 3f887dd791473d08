//! The specification of the system "Your own node": its roles, stages and properties, and the
//! action `call`.

mod account;
pub(crate) mod behaviours;
pub(crate) mod diagnosis;
pub(crate) mod metrics;
pub(crate) mod no_errors;
pub(crate) mod properties;
pub(crate) mod scripted;
pub(crate) mod settings;
pub(crate) mod stages;
pub(crate) mod workload;

use crate::kinds;
use crate::node::Node;
use quorumscope_engine::base::time::Time;
use quorumscope_engine::fault::Fault;
use quorumscope_engine::model::parameter::{Parameter, ParameterType};
use quorumscope_engine::model::programmable::Programmable;
use quorumscope_engine::model::spec::{ACTION, Sentences, Spec, Uses};
use quorumscope_engine::primitives::membership::{NodeFilter, Role};
use quorumscope_engine::world::World;

/// The specification of servers that run the user's JavaScript.
pub const SPEC: &Spec = &Spec::bare::<Node>("own")
    .title("Your own node")
    .description(
        "Every server runs your JavaScript program, while clients send requests and their replies \
         are checked.",
    )
    .question("Does your own code survive the faults?")
    .source("Kingsbury, Maelstrom: protocol and workloads")
    .roles(ROLES)
    .message_kinds(kinds::KINDS)
    .stages(stages::STAGES)
    .narration(Sentences {
        asked: "{Who} {who:issues|issue} a request.",
        answered: "{Who} {who:receives|receive} a reply.",
        round: "",
        ..Sentences::PLAIN
    })
    .parameters(settings::PARAMETERS)
    .behaviours(behaviours::ALL)
    .properties(properties::ALL)
    .workload(settings::WORKLOAD)
    .features(Uses {
        clock: true,
        ..Uses::MESSAGES
    })
    .actions(&[&CALL])
    .check_scenario(behaviours::check_files)
    .node_settings(scripted::node_settings)
    .focus(properties::focus)
    .summary_rows(|card| card.rows.len())
    .programmable(Some(
        &Programmable::new(settings::ECHO, quorumscope_sandbox::available)
            .searched(settings::tolerates_crashes, settings::settling_time)
            .with_traitors(settings::tolerates_traitors, behaviours::with_default_file)
            .with_reliable_links(settings::reliable_links)
            .tested(properties::applies, first_unanswered)
            .with_workload_default(scripted::workload_default)
            .with_account(account::summarize_run)
            .with_diagnosis(diagnosis::diagnose)
            .with_story(crate::stage::story::changes),
    ));

/// Returns the end time and a description of the first request that was not answered. Probes and
/// requests to a traitor do not count.
fn first_unanswered(world: &dyn World) -> Option<(Time, String)> {
    let all_operations = metrics::operations(world.node_states::<Node>()?);
    let traitors = Vec::from_iter(world.scenario().byzantine_by(world.now()));
    let counted = all_operations
        .filter(|operation| !operation.is_probe && !traitors.contains(&operation.server));
    let unanswered = counted.filter(|operation| !operation.is_answered());
    let first = unanswered.min_by_key(|operation| operation.at)?;
    Some((first.ended.min(world.now()), first.describe()))
}

const ROLES: &[Role] = &[
    Role {
        name: "server",
        plural: "servers",
        title: "Servers",
        letter: 'n',
        bounds: (1, 25),
        ..Role::SERVES.default_count(3)
    },
    Role {
        letter: 'c',
        ..Role::CLIENT.default_count(3)
    },
];

const CALL: Fault = ACTION
    .name("call")
    .title("Call")
    .noun("the call")
    .description("A client sends a request with a given body to its server, besides its workload.")
    .start_template(|_| "{Node} sends the request {body}.")
    .parameters(&[
        Parameter::new("node", ParameterType::Node(NodeFilter::Requesting))
            .description("The client."),
        Parameter::new("body", ParameterType::TEXT)
            .title("Body")
            .description("The request: a JSON object with a type."),
    ])
    .applies_to(Spec::is_programmable);
