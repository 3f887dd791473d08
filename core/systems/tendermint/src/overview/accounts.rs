//! The account of a crashed proposer, which the next round replaces.

use crate::kinds::{PRECOMMIT, PREVOTE, PROPOSAL};
use crate::rules;
use crate::stage::batch_name;
use crate::validator::proposer;
use quorumscope_engine::declarations::account::{Moment, Step, Trigger, Written, WrittenStep};
use quorumscope_engine::fault::names;
use quorumscope_engine::model::protocol::Label;
use quorumscope_engine::text;
use quorumscope_engine::text::template::{Fields, say};
use quorumscope_engine::trace::{Event, EventKind};
use quorumscope_engine::world::{World, issued_requests};

pub(crate) const ACCOUNTS: &[Written] = &[Written::new(&["tendermint-takeover"], &[replaced])
    .given(has_one_outage)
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
    WrittenStep::at(Trigger::Action(names::CRASH), |moment| {
        let template = text!("{Node} is next, but it crashes.");
        about_crashed(moment.world, template)
    }),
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

/// Whether the only fault is a crash with its restart, and one client uses the usual quorums.
fn has_one_outage(world: &dyn World) -> bool {
    let scenario = world.scenario();
    let actions = scenario.script.iter().map(|action| action.fault.name);
    let defaults = scenario.spec.defaults();
    let is_default = |name| scenario.settings.0.get(name) == defaults.0.get(name);
    actions.eq([names::CRASH, names::RESTART])
        && scenario.clients() == 1
        && is_default("quorum")
        && is_default("broken")
}

/// A sentence about the crashed validator, if it is the third height's first proposer.
fn about_crashed(world: &dyn World, template: &str) -> Option<String> {
    let scenario = world.scenario();
    let node = scenario.script.first()?.args.node("node")?;
    let fields = Fields::new(&scenario.cast).node("node", node);
    let is_next = node == proposer(3, 0, scenario.servers().into());
    is_next.then(|| say(template, &fields).text)
}

/// The height and the round of a label.
const fn position(label: Label) -> (u64, u32) {
    (label.sequence, label.view)
}

/// The label of the proposal that an event delivers, if it does.
const fn proposal(event: &Event) -> Option<Label> {
    match &event.what {
        EventKind::Delivered(transit) if transit.kind == PROPOSAL => Some(transit.label),
        _ => None,
    }
}

/// A step about the round in which a rule applies: its proposal and its votes.
fn in_round(
    Moment {
        world, event, at, ..
    }: Moment<'_>,
    template: &str,
) -> Option<Step> {
    let EventKind::Because(_, round) = event.what else {
        return None;
    };
    let log = world.event_log();
    let request = log
        .value(round.digest)
        .map(|batch| batch_name(world, batch));
    let fields = Fields::new(&world.scenario().cast)
        .node("node", event.node)
        .maybe("request", request);
    let step = Step::new(at, say(template, &fields).text);
    Some(step.with_messages(world, &|transit| {
        matches!(transit.kind, PROPOSAL | PREVOTE | PRECOMMIT)
            && position(transit.label) == position(round)
    }))
}

/// Two heights take one round each, and in the third only the proposal of round 1 arrives.
fn replaced(world: &dyn World) -> Option<Step> {
    let (at, _) = issued_requests(world).nth(2)?.answered?;
    let events = world.event_log().events.iter();
    let proposals = events.filter(|event| event.at < at).filter_map(proposal);
    let mut rounds = Vec::from_iter(proposals.map(position));
    rounds.dedup();
    let is_replaced = rounds == [(1, 0), (2, 0), (3, 1)];
    let template = text!(
        "Replacing {node} took no election and no special message. A round without a proposal just times out, and the next round has the next proposer."
    );
    is_replaced.then_some(Step::new(at, about_crashed(world, template)?))
}
