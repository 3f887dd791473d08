//! The specification of HotStuff: roles, message kinds, behaviours, settings and properties.

mod closed_forms;
pub(crate) mod metrics;
pub(crate) mod properties;
pub(crate) mod settings;
pub(crate) mod stages;

use crate::{Node, kinds, rules, stage};
pub(crate) use closed_forms::ALL as CLOSED_FORMS;
use quorumscope_bft::spec::{
    CORRUPT_REPLY, INVALID_BLOCK, OLD_VALUE_CHOICE, OUT_OF_TURN, double_vote, equivocate, phrases,
};
use quorumscope_engine::drawing::illustration::NodePanel;
use quorumscope_engine::fault::Behaviour;
pub(crate) use quorumscope_engine::fault::behaviours::SPLIT_CLIENTS;
use quorumscope_engine::fault::behaviours::{DELAY, PUPPET, REPLAY, SILENT, TWO_FACED, WITHHOLD};
use quorumscope_engine::model::decision::Decision;
use quorumscope_engine::model::parameter::{DefaultValue, Parameter, ParameterType};
use quorumscope_engine::model::spec::{Choice, Sentences, Spec, Words};
use quorumscope_engine::primitives::membership::Role;
use quorumscope_engine::{audit, text};

/// The specification that the engine needs in order to run HotStuff.
pub const SPEC: &Spec = &Spec::bare::<Node>("hotstuff")
    .title("HotStuff")
    .description(
        "Byzantine consensus with a linear number of messages: votes go to a rotating leader, \
         which combines them into quorum certificates.",
    )
    .question("Can replicas agree despite Byzantine ones, without all talking to all?")
    .source(
        "Yin, Malkhi, Reiter, Golan Gueta & Abraham, HotStuff: BFT consensus with linearity and \
         responsiveness, PODC 2019",
    )
    .roles(&[
        Role {
            name: "replica",
            plural: "replicas",
            title: "Replicas",
            letter: 'R',
            bounds: (1, 256),
            ..Role::SERVES
        },
        Role::CLIENT,
    ])
    .message_kinds(kinds::KINDS)
    .normal_path(kinds::PATH)
    .rules(rules::ALL)
    .timeouts(&["view", "retry"])
    .stages(stages::STAGES)
    .terminology(Words {
        round: Some(text!("view")),
        slot: Some(text!("height")),
        leads: Some(text!("leader")),
        follows: None,
        done: "executed",
        ..Words::NONE
    })
    .narration(SENTENCES)
    .workload(quorumscope_bft::spec::WORKLOAD)
    .parameters(settings::PARAMETERS)
    .validator(audit::check)
    .quorums(Some(settings::quorums))
    .behaviours(BEHAVIOURS)
    .properties(properties::ALL)
    .response_bound(properties::answers_within)
    .byzantine_choices(CHOICES)
    .decision(Some(&DECISION))
    .with_garbled_messages()
    .with_votings()
    .numbers_requests(true)
    .optional_values(true)
    .value_hue(quorumscope_bft::stage::message_hue)
    .view_schedules(true)
    .assumptions(properties::note_leaders)
    .phrases(PHRASES)
    .node_panel(NodePanel::Chain(stage::chain))
    .values(&stage::VALUES)
    .labels(LABELS);

/// The argument of [`FORK`].
pub(crate) const DEPTH: &str = "depth";

/// The forking attack (Niu, Gai, Jalalzai & Feng, INFOCOM 2021).
pub(crate) const FORK: Behaviour = Behaviour::strategy("fork")
    .title("Forking attack")
    .misdeed("{Who} {who:was a traitor|were traitors} and tried to make the others abandon certified blocks.")
    .description(
        "Proposes an empty block on an ancestor of its high QC, to orphan the blocks after that, \
         and votes whatever its lock. Several such leaders collude: they keep each other's blocks.",
    )
    .parameters(&[
        Parameter::new(DEPTH, ParameterType::Number { min: 1, max: 1000 })
            .title("Fork depth")
            .description(
                "How many blocks below its high QC it proposes, at most down to genesis. Default: \
                 2.",
            )
            .default_value(DefaultValue::Nothing),
    ]);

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

/// The phrases with which sentences describe the arguments of the Byzantine behaviours.
pub(crate) const PHRASES: &[(&str, &str)] = &[
    (DEPTH, text!("to a depth of {value}")),
    phrases::RESULT,
    phrases::INVENTED,
    phrases::OLD_VALUE,
];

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
    null: "an empty block",
    ..Sentences::PLAIN
};

/// The messages that a Byzantine replica can be told to send in place of the genuine one.
const CHOICES: &[Choice] = &[
    Choice::new("genuine", "the truth"),
    Choice::new("withhold", text!("nothing")),
    Choice::new("null-proposal", "an empty block"),
    Choice::new("other-request", "another request"),
    Choice::new("older-parent", "a block that abandons its parent"),
    Choice::RIVAL_VOTE,
    Choice::new("other-digest", "a vote for something that nobody proposed"),
    Choice::EXTRA_VOTE,
    Choice::new("false-result", "a false result"),
    OLD_VALUE_CHOICE,
];

/// The standard terms for the identifiers of timers, kinds of work and facts.
const LABELS: &[(&str, &str)] = &[("state", text!("state digest"))];
