//! The specification of the Byzantine generals: roles, message kinds, settings and properties.

mod behaviours;
mod lessons;
mod metrics;
pub(crate) mod properties;
mod settings;

use super::path::{MAX_GENERALS, Path};
use super::{General, kinds, rules};
pub(crate) use metrics::CLOSED_FORMS;
pub(crate) use properties::faulty;
use quorumscope_engine::model::decision::Decision;
use quorumscope_engine::model::membership::Role;
use quorumscope_engine::model::spec::{Choice, Sentences, Spec, Stage, Words};
use quorumscope_engine::{t, text};

pub(super) use lessons::ALL as LESSONS;
pub(super) use metrics::ALL as METRICS;
pub(crate) use settings::is_signed;
pub(super) use settings::read as settings;
pub use settings::{Algorithm, Settings, Tie, messages};

/// The Byzantine generals.
pub const SPEC: &Spec = &Spec {
    title: "Byzantine generals",
    says: "Byzantine agreement in synchronous rounds: all loyal lieutenants must obey the same order, \
        although some generals, even the commander, may be traitors.",
    asks: "Can loyal generals agree by oral or signed messages?",
    source: "Lamport, Shostak & Pease, The Byzantine generals problem, TOPLAS 1982",
    roles: ROLES,
    kinds: kinds::KINDS,
    path: kinds::PATH,
    rules: rules::ALL,
    stages: STAGES,
    words: Words {
        round: Some(text!("round")),
        leads: Some(text!("commander")),
        done: "decided",
        ..Words::NONE
    },
    sentences: SENTENCES,
    knobs: settings::PARAMETERS,
    meant: settings::effective_value,
    check: settings::check,
    behaviours: behaviours::ALL,
    promises: properties::ALL,
    workload: &[],
    choices: CHOICES,
    tries: settings::search_choices,
    names_slot: |number| {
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
    },
    decision: Some(&DECISION),
    ..Spec::bare::<General>("generals")
};

/// Measures the cost of OM(m) with the largest tolerable m. It stops at ten generals, since the
/// next m takes over 100,000 messages.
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
    usual: 4,
    ..Role::SERVES
}];

const fn stage(name: &'static str, says: &'static str, firm: bool) -> Stage {
    Stage { name, says, firm }
}

const STAGES: &[Stage] = &[
    stage(
        "begins with ATTACK",
        "{Who} {who:starts|start} with the value ATTACK.",
        false,
    ),
    stage(
        "begins with RETREAT",
        "{Who} {who:starts|start} with the value RETREAT.",
        false,
    ),
    stage(
        "obeys ATTACK",
        "{Who} {who:decides|decide} to obey ATTACK.",
        true,
    ),
    stage(
        "obeys RETREAT",
        "{Who} {who:decides|decide} to obey RETREAT.",
        true,
    ),
    stage(
        "begins with HOLD",
        "{Who} {who:starts|start} with the value HOLD.",
        false,
    ),
    stage(
        "obeys HOLD",
        "{Who} {who:decides|decide} to obey HOLD.",
        true,
    ),
];

const SENTENCES: Sentences = Sentences {
    entered: "{Who} {who:begins|begin} round {round}[, led by {leader}].",
    slot: "{slot}",
    ..Sentences::PLAIN
};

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

/// How sentences word the arguments of its Byzantine behaviours.
pub(crate) const PHRASES: &[(&str, &str)] = &[
    ("attack", text!("attack {value}")),
    ("from_round", text!("from round {value}")),
];
