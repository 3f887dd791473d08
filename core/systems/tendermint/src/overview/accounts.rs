//! Explains step by step how Tendermint recovers from a lost proposal.
//!
//! An *account* is a series of captions for a whole run. In this run, two heights are decided
//! normally. The proposal for the third is lost, so the validators time out and vote nil, and the
//! next round's proposer succeeds.
//!
//! Visitors can edit the scenario, so `lost` and `replaced` check their sentences against the
//! recorded run, and return `None` if those would be false.

use crate::kinds::index::{PRECOMMIT, PREVOTE, PROPOSAL};
use crate::rules;
use crate::stage::batch_name;
use crate::validator::proposer;
use quorumscope_engine::base::time::Time;
use quorumscope_engine::declarations::account::{
    AccountStep, StepContext, Trigger, WrittenAccount, WrittenStep,
};
use quorumscope_engine::fault::names;
use quorumscope_engine::model::protocol::Label;
use quorumscope_engine::text;
use quorumscope_engine::text::template::{Fields, say};
use quorumscope_engine::trace::{Event, EventKind};
use quorumscope_engine::world::{World, issued_requests};

pub(crate) const ACCOUNTS: &[WrittenAccount] =
    &[WrittenAccount::new(&["tendermint-takeover"], &[replaced])
        .given(has_one_loss)
        .after(TAKEOVER)
        .concluding()];

const TAKEOVER: &[WrittenStep] = &[
    WrittenStep::showing(Trigger::Rule(rules::PROPOSE.name), |moment| {
        let template = text!(
            "Every round has three steps: one validator proposes, then all prevote, then all precommit. Here {node} proposes {request}."
        );
        in_round(moment, template)
    }),
    WrittenStep::showing(Trigger::Rule(rules::PROPOSE.name), |moment| {
        let template =
            text!("The validators take turns as proposer, so {node} proposes {request}.");
        in_round(moment, template)
    }),
    WrittenStep::showing(Trigger::Rule(rules::PROPOSE.name), lost),
    WrittenStep::showing(Trigger::Rule(rules::PROPOSE_TIMEOUT.name), |moment| {
        let template = text!(
            "No proposal comes. The others time out and take the usual steps, but they vote for nil: for no value."
        );
        in_round(moment, template)
    }),
    WrittenStep::showing(Trigger::Rule(rules::PROPOSE.name), |moment| {
        let template = text!(
            "That round has decided nothing, so the next begins. It is the turn of {node}, which proposes {request}."
        );
        in_round(moment, template)
    }),
];

/// The height and the round whose proposal is lost.
const FAILED: (u64, u32) = (3, 0);

/// Returns whether the only fault is a loss of messages, with one client, the default quorum and no
/// deliberate bug.
fn has_one_loss(world: &dyn World) -> bool {
    let scenario = world.scenario();
    let actions = scenario.script.iter().map(|action| action.fault.name);
    let defaults = scenario.spec.defaults();
    let is_default = |name| scenario.settings.0.get(name) == defaults.0.get(name);
    actions.eq([names::OMIT])
        && scenario.clients() == 1
        && is_default("quorum")
        && is_default("broken")
}

/// Returns the height and the round of a label.
const fn position(label: Label) -> (u64, u32) {
    (label.sequence, label.view)
}

/// Returns the label of the proposal that an event delivers, or `None` for any other event.
const fn proposal(event: &Event) -> Option<Label> {
    match &event.kind {
        EventKind::Delivered(transit) if transit.kind == PROPOSAL => Some(transit.label),
        _ => None,
    }
}

/// Returns a step about the round in which the event's rule applies. The step highlights that
/// round's proposal and votes from the event onwards.
fn in_round(moment: StepContext<'_>, template: &str) -> Option<AccountStep> {
    sent_until(Time::NEVER, moment, template)
}

/// Returns a step like [`in_round`], but only about the messages that are sent up to `end`.
fn sent_until(
    end: Time,
    StepContext {
        world, event, at, ..
    }: StepContext<'_>,
    template: &str,
) -> Option<AccountStep> {
    let EventKind::RuleApplied(_, round) = event.kind else {
        return None;
    };
    let log = world.event_log();
    let request = log
        .value(round.digest)
        .map(|batch| batch_name(world, batch));
    let fields = Fields::new(&world.scenario().membership)
        .node("node", event.node)
        .maybe("request", request);
    let step = AccountStep::new(at, say(template, &fields).text);
    Some(step.with_messages(world, &|transit| {
        matches!(transit.kind, PROPOSAL | PREVOTE | PRECOMMIT)
            && position(transit.label) == position(round)
            && (event.at..=end).contains(&transit.sent)
    }))
}

/// Returns the step about the proposal of the [`FAILED`] round, if the network loses that proposal.
fn lost(moment: StepContext<'_>) -> Option<AccountStep> {
    let mut events = moment.world.event_log().events.iter();
    let is_lost = events.any(|event| {
        matches!(&event.kind, EventKind::Dropped(transit, _) if transit.kind == PROPOSAL
            && position(transit.label) == FAILED
            && transit.sent == moment.event.at)
    });
    let template = text!(
        "{Node} is next. It proposes {request} and prevotes for it, but the proposal is lost."
    );
    sent_until(moment.event.at, moment, template).filter(|_| is_lost)
}

/// Returns the closing step, if the first two heights take one round each, and in the third only
/// the proposal of round 1 arrives.
fn replaced(world: &dyn World) -> Option<AccountStep> {
    let (at, _) = issued_requests(world).nth(2)?.response?;
    let events = world.event_log().events.iter();
    let proposals = events.filter(|event| event.at < at).filter_map(proposal);
    let mut rounds = Vec::from_iter(proposals.map(position));
    rounds.dedup();
    let is_replaced = rounds == [(1, 0), (2, 0), (3, 1)];
    let template = text!(
        "Replacing {node} took no election and no special message. A round without a proposal just times out, and the next round has the next proposer."
    );
    let scenario = world.scenario();
    let node = proposer(FAILED.0, FAILED.1, scenario.servers().into());
    let fields = Fields::new(&scenario.membership).node("node", node);
    is_replaced.then(|| AccountStep::new(at, say(template, &fields).text))
}
