//! The specification of Hadoop: roles, message kinds, settings and properties.
//!
//! Bracketed numbers in comments refer to the rules in `docs/systems/hadoop.md`.

pub(crate) mod metrics;
pub(crate) mod properties;
pub(crate) mod settings;
pub(crate) mod stages;
pub(crate) mod standby;

use super::{DATANODES, Hadoop, kinds, rules};
use crate::stage::schematic;
pub(super) use metrics::ALL as METRICS;
use quorumscope_engine::drawing::schematic::Schematic;
use quorumscope_engine::drawing::stage::Row;
use quorumscope_engine::fault::behaviours::{DELAY, REPLAY, SILENT, WITHHOLD};
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::model::spec::{Machine, Sentences, Spec, Uses, Words};
use quorumscope_engine::primitives::membership::{Place, Role, RoleName};
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::text;
pub use settings::Settings;
pub(super) use settings::{Backups, Placement, Standby, read as settings};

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
    .stages(stages::STAGES)
    .terminology(Words {
        round: Some(text!("task")),
        slot: Some(text!("block")),
        leads: Some(text!("active NameNode")),
        follows: None,
        done: "done",
        jobs: true,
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
    .machine(machine)
    .with_garbled_messages()
    .schematic(Schematic::Job(schematic::build))
    // Values get no colour, because colours already stand for words or, on cards, for blocks.
    .value_hue(|_, _, _| None)
    .summary_rows(|card| {
        let is_shown = |row: &&Row| !matches!(row, Row::Meter { .. });
        card.rows.iter().take_while(is_shown).count()
    })
    .labels(LABELS);

/// Returns whether the input file is a text from the settings, rather than generated words.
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
        shown: Some(RoleName {
            one: text!("NameNode"),
            many: text!("NameNodes"),
            prefix: "NN",
        }),
        ..Role::SERVES.default_count(1)
    },
    Role {
        name: "standby",
        plural: "standbys",
        title: "Standby NameNodes",
        letter: 'Y',
        place: Place::Tier(1),
        bounds: (0, 1),
        shown: Some(RoleName {
            one: text!("standby NameNode"),
            many: text!("standby NameNodes"),
            prefix: "SB",
        }),
        ..Role::SERVES.default_count(0)
    },
    Role {
        name: "worker",
        plural: "workers",
        title: "DataNodes",
        letter: 'W',
        place: Place::Tier(2),
        bounds: (1, 1000),
        shown: Some(RoleName {
            one: text!("DataNode"),
            many: text!("DataNodes"),
            prefix: "DN",
        }),
        ..Role::SERVES
    },
    Role {
        place: Place::Tier(0),
        ..Role::CLIENT
    },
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

/// Returns a node's machine. Each DataNode has one core per task slot, and its configured speed
/// [20].
fn machine(scenario: &Scenario, node: NodeId) -> Machine {
    let settings = settings::read(&scenario.settings, &scenario.membership);
    let datanodes = scenario.membership.nodes_of(DATANODES);
    let index = node.0.wrapping_sub(datanodes.start);
    Machine {
        cores: 2 * settings.slots as u16,
        speed_per_mille: if datanodes.contains(&node.0) {
            settings.speed(index.into())
        } else {
            1000
        },
    }
}

/// Maps the identifiers of timers, kinds of work and facts to the standard terms that users see.
const LABELS: &[(&str, &str)] = &[
    ("beat", text!("heartbeat")),
    ("store", text!("disk write")),
    ("work", text!("task")),
    ("entered-round", text!("epoch")),
    ("workers that live", text!("live DataNodes")),
    ("blocks short of copies", text!("under-replicated blocks")),
    ("copies on their way", text!("pending replications")),
    ("tasks that count", text!("completed tasks")),
    ("tasks run again", text!("extra task attempts")),
    ("backups", text!("speculative attempts")),
    ("maps away from their block", text!("non-local map tasks")),
    ("taken for dead", text!("DataNodes declared dead")),
    ("changes written", text!("edit log entries")),
    ("maps kept for reduces", text!("stored map outputs")),
    ("tasks done", text!("completed tasks")),
    ("written after, µs", text!("input write time, µs")),
    ("counted after, µs", text!("job completion time, µs")),
    ("shown after, µs", text!("end-to-end time, µs")),
];
