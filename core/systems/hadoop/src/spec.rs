//! The specification of Hadoop: roles, message kinds, settings and properties.

pub(crate) mod metrics;
mod properties;
mod settings;
pub(crate) mod standby;

use super::{DATANODES, Hadoop, kinds, rules};
use quorumscope_engine::fault::behaviours::{DELAY, REPLAY, SILENT, WITHHOLD};
use quorumscope_engine::model::membership::{Place, Role};
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::model::spec::{Machine, Sentences, Spec, Stage, Uses, Words};
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::text;

pub(super) use metrics::ALL as METRICS;
pub use settings::Settings;
pub(super) use settings::read as settings;
pub(super) use settings::{Backups, Placement, Standby};

/// The specification of the `hadoop` system.
pub const SPEC: &Spec = &Spec::bare::<Hadoop>("hadoop")
    .title("Hadoop: HDFS and MapReduce")
    .description(
        "MapReduce counts the words of a file that HDFS stores as replicated blocks; here the \
         NameNode also schedules tasks, and the DataNodes also run them.",
    )
    .question("How does word count run over replicated blocks?")
    .source(
        "Dean & Ghemawat, MapReduce, OSDI 2004; Ghemawat, Gobioff & Leung, The Google file system, \
         SOSP 2003",
    )
    .roles(ROLES)
    .message_kinds(kinds::KINDS)
    .normal_path(kinds::PATH)
    .rules(rules::ALL)
    .stages(STAGES)
    .terminology(Words {
        round: Some(text!("task")),
        slot: Some(text!("block")),
        leads: Some(text!("active NameNode")),
        follows: None,
        done: "done",
    })
    .narration(SENTENCES)
    .parameters(settings::PARAMETERS)
    .derived_default(settings::implied_value)
    .validator(settings::check)
    .behaviours(&[&SILENT, &WITHHOLD, &DELAY, &REPLAY])
    .why_no_false_messages(
        "Hadoop nodes trust each other, so nothing is guaranteed if one sends false messages",
    )
    .properties(properties::ALL)
    .workload(settings::WORKLOAD)
    .features(Uses {
        work: true,
        ..Uses::MESSAGES
    })
    .machine(machine);

/// Whether a given text, and no generated one, is the input file.
pub(crate) fn has_input_text(scenario: &Scenario) -> bool {
    !settings::read(&scenario.settings, &scenario.membership)
        .lines
        .is_empty()
}

const ROLES: &[Role] = &[
    Role {
        name: "master",
        plural: "masters",
        title: "NameNodes",
        letter: 'M',
        place: Place::Tier(1),
        bounds: (1, 1),
        ..Role::SERVES.default_count(1)
    },
    Role {
        name: "standby",
        plural: "standbys",
        title: "Standby NameNodes",
        letter: 'Y',
        place: Place::Tier(1),
        bounds: (0, 1),
        ..Role::SERVES.default_count(0)
    },
    Role {
        name: "worker",
        plural: "workers",
        title: "DataNodes",
        letter: 'W',
        place: Place::Tier(2),
        bounds: (1, 1000),
        ..Role::SERVES
    },
    Role {
        place: Place::Tier(0),
        ..Role::CLIENT
    },
];

/// The stages of a block, indexed by the constants in `stages`.
const STAGES: &[Stage] = &[
    Stage::new(text!("placed")).description("{Who} {who:allocates|allocate} block {slot}."),
    Stage::new(text!("stored")).description("{Who} {who:stores|store} block {slot}."),
    Stage::new(text!("acknowledged"))
        .description("{Who} {who:receives|receive} the acknowledgement for block {slot}.")
        .is_final(true),
    Stage::new(text!("counted"))
        .description("{Who} commits block {slot} as the output of a reduce task.")
        .is_final(true),
    Stage::new(text!("deleted")).description("{Who} no longer {who:has|have} block {slot}."),
];

const SENTENCES: Sentences = Sentences {
    asked: "{Who} starts {op}: write a file, run word count on it and read the output.",
    answered: "{Who} has read the word counts: {op} is complete.",
    suspects: "{Who} declares {node} dead.",
    trusts: "{Who} marks {node} as alive again.",
    entered: "{Who} becomes active in epoch {round}.",
    slot: "block {slot}",
    round: "task {round}",
    state: "",
    ..Sentences::PLAIN
};

/// Each DataNode has one core per task slot, and its configured speed [20].
fn machine(scenario: &Scenario, node: NodeId) -> Machine {
    let settings = settings::read(&scenario.settings, &scenario.membership);
    let datanodes = scenario.membership.nodes_of(DATANODES);
    let index = node.0.wrapping_sub(datanodes.start);
    Machine {
        cores: 2 * settings.slots as u16,
        speed_per_mille: match datanodes.contains(&node.0) {
            true => settings.speed(index.into()),
            false => 1000,
        },
    }
}
