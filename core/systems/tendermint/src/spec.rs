//! Declares Tendermint's `Spec`, the data that the engine needs to run the protocol and to describe
//! a run.
//!
//! The `Spec` lists the roles, message kinds, settings and properties, most of which are defined in
//! the submodules. This file adds the sentence templates for narration, and the Byzantine
//! behaviours. Three of the behaviours are *strategies*, which change how a validator runs the
//! algorithm rather than altering its messages afterwards.

pub(crate) mod metrics;
pub(crate) mod properties;
pub(crate) mod settings;
pub(crate) mod stages;

use crate::message::NIL;
use crate::{Node, kinds, rules, stage};
use quorumscope_bft::spec::{
    CORRUPT_REPLY, INVALID_BLOCK, OLD_VALUE_CHOICE, OUT_OF_TURN, double_vote, equivocate, phrases,
};
use quorumscope_engine::drawing::illustration::NodePanel;
use quorumscope_engine::fault::Behaviour;
pub(crate) use quorumscope_engine::fault::behaviours::SPLIT_CLIENTS;
use quorumscope_engine::fault::behaviours::{DELAY, PUPPET, REPLAY, SILENT, TWO_FACED, WITHHOLD};
use quorumscope_engine::model::decision::Decision;
use quorumscope_engine::model::spec::{Choice, Sentences, Spec, Words};
use quorumscope_engine::primitives::membership::{NodeFilter, Role};
use quorumscope_engine::text;

/// The specification of Tendermint.
pub const SPEC: &Spec = &Spec::bare::<Node>("tendermint")
    .title("Tendermint")
    .description(
        "Byzantine consensus in rounds: the validators take turns as proposer, and a lock protects \
         a value that may have been decided.",
    )
    .question("How can a failed proposer be replaced without a protocol for that?")
    .source("Buchman, Kwon & Milosevic, The latest gossip on BFT consensus, 2018")
    .roles(&[
        Role {
            name: text!("validator"),
            plural: text!("validators"),
            title: "Validators",
            letter: 'V',
            bounds: (1, 256),
            ..Role::SERVES
        },
        Role::CLIENT,
    ])
    .message_kinds(kinds::KINDS)
    .normal_path(&[
        kinds::REQUEST.name,
        kinds::PROPOSAL.name,
        kinds::PREVOTE.name,
        kinds::PRECOMMIT.name,
        kinds::REPLY.name,
    ])
    .rules(rules::ALL)
    .timeouts(&["propose", "prevote", "precommit", "retry"])
    .stages(stages::STAGES)
    .terminology(Words {
        round: Some(text!("round")),
        slot: Some(text!("height")),
        leads: Some(text!("proposer")),
        follows: None,
        done: "executed",
        ..Words::NONE
    })
    .narration(SENTENCES)
    .workload(quorumscope_bft::spec::WORKLOAD)
    .parameters(settings::PARAMETERS)
    .validator(quorumscope_engine::audit::check)
    .quorums(Some(settings::quorums))
    .behaviours(BEHAVIOURS)
    .properties(properties::ALL)
    .response_bound(properties::answers_within)
    .byzantine_choices(CHOICES)
    .decision(Some(&DECISION))
    .with_votings()
    .numbers_requests(true)
    .optional_values(true)
    .value_hue(quorumscope_bft::stage::message_hue)
    .view_schedules(true)
    .value_name(|digest| (digest == NIL).then(|| "nil".into()))
    .node_panel(NodePanel::Votes(stage::vote_table))
    .phrases(&[phrases::RESULT, phrases::INVENTED, phrases::OLD_VALUE])
    .values(&stage::VALUES)
    .labels(LABELS);

/// The templates with which narration describes claims and labels in Tendermint's terms.
const SENTENCES: Sentences = Sentences {
    asked: "{Who} submits {op}.",
    applied: "{Who} {who:executes|execute} {value} at height {slot}.",
    rolled_back: "{Who} {who:has|have} lost everything {who:it|they} decided[ after height {slot}].",
    entered: "{Who} {who:starts|start} round {round}[, whose proposer is {leader}].",
    answered: "{Who} accepts the result of {op}: {by:one validator reports|# validators agree on} it.",
    slot: "[{value} at ]height {slot}, round {round}",
    state: "[height {slot}]",
    null: "a no-op",
    ..Sentences::PLAIN
};

/// A validator ignores its lock: it runs the algorithm without the conditions in lines 23 and 29.
pub(crate) const AMNESIA: Behaviour = Behaviour::strategy("amnesia")
    .title("Amnesia")
    .misdeed("{Who} {who:was a traitor|were traitors} and voted against {who:its own lock|their own locks}.")
    .description("Ignores its lock, and prevotes for whatever a later round proposes.")
    .nodes(NodeFilter::Serving);

/// A proposer claims that its value had a polka in an earlier round. The claim would override the
/// locks if line 28 did not ask for the prevotes.
pub(crate) const FALSE_POLKA: Behaviour = Behaviour::strategy("false-polka")
    .title("False polka")
    .misdeed("{Who} {who:was a traitor|were traitors} and claimed prevotes that were never cast.")
    .description(
        "Proposes another value, and claims with only its own prevote that it had a polka in the \
         round before.",
    )
    .nodes(NodeFilter::Serving);

/// A validator treats every value as invalid in lines 23 and 29.
pub(crate) const REJECT_BLOCKS: Behaviour = Behaviour::strategy("reject-blocks")
    .title("Reject every block")
    .misdeed("{Who} {who:was a traitor|were traitors} and rejected every block.")
    .description(
        "Treats every proposal as invalid, and prevotes nil. A third of the validators can halt \
         the chain that way.",
    )
    .nodes(NodeFilter::Serving);

/// All Byzantine behaviours, in menu order.
const BEHAVIOURS: &[&Behaviour] = &[
    &TWO_FACED,
    &equivocate("Sends every recipient two conflicting proposals for one round, as proposer."),
    &double_vote("Prevotes and precommits twice in a round, for different values."),
    &AMNESIA,
    &SILENT,
    &WITHHOLD,
    &DELAY,
    &FALSE_POLKA,
    &OUT_OF_TURN,
    &INVALID_BLOCK,
    &REJECT_BLOCKS,
    &REPLAY,
    &CORRUPT_REPLY,
    &PUPPET,
];

/// The ways in which a traitor can alter or withhold a message.
const CHOICES: &[Choice] = &[
    Choice::new("genuine", "the truth"),
    Choice::new("withhold", text!("nothing")),
    Choice::new("null-proposal", "a no-op"),
    Choice::new("other-request", "another request"),
    Choice::RIVAL_VOTE,
    Choice::new("other-digest", "a vote for something that nobody proposed"),
    Choice::EXTRA_VOTE,
    Choice::new("nil-vote", "a vote for nil"),
    Choice::new("false-result", "a false result"),
    OLD_VALUE_CHOICE,
];

/// A scenario that measures the cost of one request, and the number of messages to expect: n
/// requests, n - 1 proposals, n(n - 1) of each kind of vote, and n replies.
const DECISION: Decision = Decision {
    run: |nodes, decides| {
        Some(format!(
            r#"{{"protocol":"tendermint","nodes":{nodes},"latency":{{"model":"constant","ms":10}},"workload":{{"requests":{}}}}}"#,
            u8::from(decides)
        ))
    },
    messages: |nodes| {
        let n = f64::from(nodes);
        2.0 * n * n + n - 1.0
    },
    formula: "2n² + n − 1",
};

/// The standard terms for the identifiers of timers, kinds of work and facts.
const LABELS: &[(&str, &str)] = &[("state", text!("state digest"))];
