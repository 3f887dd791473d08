//! The specification of the Byzantine generals: roles, message kinds, settings and properties.

mod behaviours;
mod metrics;
pub(crate) mod properties;
pub(crate) mod settings;
pub(crate) mod stages;
pub(crate) mod vector;

use super::path::{MAX_GENERALS, Path};
use super::{General, kinds, rules};
use crate::stage::{VALUES, schematic};
pub(super) use metrics::ALL as METRICS;
pub(crate) use metrics::CLOSED_FORMS;
pub(crate) use properties::faulty;
use quorumscope_engine::drawing::schematic::Schematic;
use quorumscope_engine::model::decision::Decision;
use quorumscope_engine::model::spec::{Choice, Sentences, Spec, Words};
use quorumscope_engine::primitives::membership::Role;
use quorumscope_engine::{t, text};
pub(crate) use settings::is_signed;
pub(super) use settings::read as settings;
pub use settings::{Algorithm, Settings, Tie, messages};

/// The specification that the engine needs in order to run the Byzantine generals.
pub const SPEC: &Spec = &Spec::bare::<General>("generals")
    .title("Byzantine generals")
    .description(
        "Byzantine agreement in synchronous rounds: all loyal lieutenants must obey the same \
         order, although some generals, even the commander, may be traitors.",
    )
    .question("Can loyal generals agree by oral or signed messages?")
    .source("Lamport, Shostak & Pease, The Byzantine generals problem, TOPLAS 1982")
    .roles(ROLES)
    .message_kinds(kinds::KINDS)
    .normal_path(kinds::PATH)
    .rules(rules::ALL)
    .stages(stages::STAGES)
    .terminology(Words {
        round: Some(text!("round")),
        leads: Some(text!("commander")),
        done: "decided",
        ..Words::NONE
    })
    .narration(SENTENCES)
    .parameters(settings::PARAMETERS)
    .derived_default(settings::effective_value)
    .validator(settings::check)
    .behaviours(behaviours::ALL)
    .properties(properties::ALL)
    .workload(&[])
    .byzantine_choices(CHOICES)
    .adversary_choices(settings::search_choices)
    .slot_name(|number| {
        let relays = Path::from_number(number).names().skip(1);
        let relays: Vec<String> = relays.map(|general| general.to_string()).collect();
        Some(match relays.len() {
            0 => t!("the commander's order").into(),
            1 => t!(
                "the order relayed by general {path}",
                path = relays.concat()
            ),
            _ => t!(
                "the order relayed by generals {path}",
                path = relays.join(" → ")
            ),
        })
    })
    .decision(Some(&DECISION))
    .with_garbled_messages()
    .assumptions(faulty::count_faulty)
    .phrases(crate::spec::PHRASES)
    .values(&VALUES)
    .schematic(Schematic::Arrows(schematic::build))
    .labels(LABELS);

/// Describes how to measure the cost of one decision, using OM(m) with the largest tolerable m. The
/// measurement stops at ten generals, since the next m takes over 100,000 messages.
const DECISION: Decision = Decision {
    run: |nodes, decides| {
        let m = (nodes - 1) / 3;
        // The baseline run crashes all generals, so it has no messages.
        let crash = |node| format!(r#"{{"do":"crash","node":{node}}}"#);
        let down: Vec<String> = (0..nodes).filter(|_| !decides).map(crash).collect();
        (m > 0 && nodes <= 10).then(|| {
            format!(
                r#"{{"protocol":"generals","nodes":{nodes},"latency":{{"model":"constant","ms":10}},
                    "settings":{{"m":{m},"round_ms":10.001}},"script":[{}]}}"#,
                down.join(",")
            )
        })
    },
    messages: |nodes| messages(Algorithm::Om, nodes, u32::from(nodes - 1) / 3) as f64,
    formula: "(n − 1) + (n − 1)(n − 2) + …, with m + 1 summands for m traitors",
};

const ROLES: &[Role] = &[Role {
    name: "general",
    plural: "generals",
    title: "Generals",
    letter: 'G',
    bounds: (3, MAX_GENERALS),
    ..Role::SERVES
}];

const SENTENCES: Sentences = Sentences {
    slot: "{slot}",
    ..Sentences::PLAIN
};

/// The messages that a traitor can be told to send in place of the genuine one.
const CHOICES: &[Choice] = &[
    Choice {
        name: "genuine",
        title: "As if loyal",
    },
    Choice {
        name: "attack",
        title: "ATTACK",
    },
    Choice {
        name: "retreat",
        title: "RETREAT",
    },
    Choice {
        name: "withhold",
        title: "Nothing",
    },
];

/// The phrases with which sentences describe the arguments of the traitors' behaviours.
pub(crate) const PHRASES: &[(&str, &str)] = &[
    ("attack", text!("ATTACK for {value}")),
    ("retreat", text!("RETREAT for {value}")),
    ("hold", text!("HOLD for {value}")),
    ("from_round", text!("from round {value}")),
];

/// The standard terms for the identifiers of timers, kinds of work and facts.
const LABELS: &[(&str, &str)] = &[
    ("close", text!("end-of-round")),
    ("weigh", text!("majority vote")),
    ("out", text!("not participating")),
];
