//! The specification of HotStuff: roles, message kinds, behaviours, settings and properties.

mod closed_forms;
pub(crate) mod metrics;
pub(crate) mod properties;
pub(crate) mod settings;

use crate::{Node, kinds, rules};
pub(crate) use closed_forms::ALL as CLOSED_FORMS;
use quorumscope_bft::spec::{CORRUPT_REPLY, INVALID_BLOCK, OUT_OF_TURN, double_vote, equivocate};
use quorumscope_engine::fault::Behaviour;
use quorumscope_engine::fault::behaviours::{DELAY, PUPPET, REPLAY, SILENT, TWO_FACED, WITHHOLD};
use quorumscope_engine::model::decision::Decision;
use quorumscope_engine::model::knob::{Parameter, ParameterType};
use quorumscope_engine::model::membership::{Place, Role};
use quorumscope_engine::model::spec::{Choice, Sentences, Spec, Stage, Words};
use quorumscope_engine::{audit, text};

pub(crate) use quorumscope_engine::fault::behaviours::SPLIT_CLIENTS;

/// A replica has seen a block.
pub(crate) const PROPOSED: u8 = 0;
/// A replica has a QC for it.
pub(crate) const CERTIFIED: u8 = 1;
/// A replica is locked on it.
pub(crate) const LOCKED: u8 = 2;
/// A replica has committed and executed it.
pub(crate) const COMMITTED: u8 = 3;

/// HotStuff.
pub const SPEC: &Spec = &Spec {
    name: "hotstuff",
    title: "HotStuff",
    says: "Byzantine consensus with a linear number of messages: votes go to a rotating leader, \
        which combines them into quorum certificates.",
    asks: "Can replicas agree despite Byzantine ones, without all talking to all?",
    source: "Yin, Malkhi, Reiter, Golan Gueta & Abraham, HotStuff: BFT consensus with linearity and \
        responsiveness, PODC 2019",
    roles: &[
        Role {
            name: "replica",
            plural: "replicas",
            title: "Replicas",
            letter: 'R',
            place: Place::Ring,
            bounds: (1, 256),
            usual: 4,
            asks: false,
            serves: true,
            corruptible: true,
        },
        Role::CLIENT,
    ],
    kinds: kinds::KINDS,
    path: kinds::PATH,
    rules: rules::ALL,
    alarms: &["view", "retry"],
    stages: STAGES,
    words: Words {
        round: Some(text!("view")),
        slot: Some(text!("height")),
        leads: Some(text!("leader")),
        follows: None,
        done: "executed",
    },
    sentences: SENTENCES,
    workload: quorumscope_bft::spec::WORKLOAD,
    knobs: settings::PARAMETERS,
    check: audit::check,
    quorums: Some(settings::quorums),
    behaviours: BEHAVIOURS,
    promises: properties::ALL,
    answers_within: properties::answers_within,
    choices: CHOICES,
    decision: Some(&DECISION),
    ..Spec::bare::<Node>("hotstuff")
};

/// The argument of [`FORK`].
pub(crate) const DEPTH: &str = "depth";

/// The forking attack (Niu, Gai, Jalalzai & Feng, INFOCOM 2021).
pub(crate) const FORK: Behaviour = Behaviour {
    title: "Forking attack",
    says: "Proposes an empty block on an ancestor of its high QC, to orphan the blocks after that, \
        and votes whatever its lock. Several such leaders collude: they keep each other's blocks.",
    knobs: &[Parameter::optional(
        DEPTH,
        ParameterType::Number { min: 1, max: 1000 },
        "How many blocks below its high QC it proposes, at most down to genesis. Default: 2.",
    )
    .titled("Fork depth")],
    ..Behaviour::strategy("fork")
};

/// All Byzantine behaviours, in menu order.
const BEHAVIOURS: &[&Behaviour] = &[
    &TWO_FACED,
    &equivocate("Sends every recipient its block and an empty one for the same view, as leader."),
    &double_vote("Votes twice in one view, for different blocks."),
    &SILENT,
    &WITHHOLD,
    &DELAY,
    &FORK,
    &OUT_OF_TURN,
    &INVALID_BLOCK,
    &REPLAY,
    &CORRUPT_REPLY,
    &PUPPET,
];

/// How sentences word the arguments of its Byzantine behaviours.
pub(crate) const PHRASES: &[(&str, &str)] = &[(DEPTH, text!("depth {value}"))];

/// A run that measures the cost of one request: four views of 2(n - 1) messages, and 2n more.
const DECISION: Decision = Decision {
    run: |nodes, decides| {
        Some(format!(
            r#"{{"protocol":"hotstuff","nodes":{nodes},"latency":{{"model":"constant","ms":10}},"workload":{{"requests":{}}}}}"#,
            u8::from(decides)
        ))
    },
    messages: |nodes| 10.0 * f64::from(nodes) - 8.0,
    formula: "10n − 8",
};

const STAGES: &[Stage] = &[
    Stage {
        name: "proposed",
        says: "{Who} {who:has|have} seen the block of view {round}.",
        firm: false,
    },
    Stage {
        name: "certified",
        says: "{Who} {who:combines|combine} {votes:one vote|# votes} into a quorum certificate (QC) \
               for the block of view {round}.",
        firm: false,
    },
    Stage {
        name: "locked",
        says: "{Who} {who:locks|lock} on the block of view {round}.",
        firm: false,
    },
    Stage {
        name: "committed",
        says: "{Who} {who:has|have} committed the block of view {round}.",
        firm: true,
    },
];

const SENTENCES: Sentences = Sentences {
    asked: "{Who} submits {op}.",
    applied: "{Who} {who:commits|commit} the block of view {round}, and {who:executes|execute} {value} \
        at height {slot}.",
    rolled_back: "{Who} {who:has|have} lost everything {who:it|they} executed[ above height {slot}].",
    gave_up: "{Who} {who:times|time} out and {who:asks|ask} for view {round}.",
    joined: "{Who} {who:joins|join} the others in asking for view {round}.",
    entered: "{Who} {who:works|work} in view {round} now[, led by {leader}].",
    answered: "{Who} accepts the result of {op}: {by:one replica reports|# replicas agree on} it.",
    request: "[{op}][request {number}][, digest {digest}]",
    slot: "[{value} at ]height {slot} in view {round}[, digest {digest}]",
    round: "view {round}",
    null: "a no-op",
    ..Sentences::PLAIN
};

const CHOICES: &[Choice] = &[
    choice("genuine", "the truth"),
    choice("withhold", text!("nothing")),
    choice("null-proposal", "an empty block"),
    choice("other-request", "another request"),
    choice("older-parent", "a block that abandons its parent"),
    choice("other-digest", "a vote for another digest"),
    choice("false-result", "a false result"),
];

const fn choice(name: &'static str, title: &'static str) -> Choice {
    Choice { name, title }
}
