//! The account (a few captioned steps that explain a run) of two successive ballots.
//!
//! In the first ballot, a value is chosen before any node knows it. The second proposer wants
//! another value, but finds the first in the promises and has to keep it.

use crate::kinds::{self, KINDS};
use crate::spec::properties::Agreement;
use crate::spec::settings;
use crate::spec::stages::index::{DECIDED, PREPARING, PROPOSED};
use crate::{Proposal, rules};
use quorumscope_engine::declarations::account::{
    AccountStep, StepContext, Trigger, WrittenAccount, WrittenStep,
};
use quorumscope_engine::fault::FaultInjection;
use quorumscope_engine::shared::stages::claimed;
use quorumscope_engine::text::template::{Fields, say};
use quorumscope_engine::trace::{Event, EventKind};
use quorumscope_engine::world::World;
use quorumscope_engine::{t, text};

pub(crate) const ACCOUNTS: &[WrittenAccount] =
    &[WrittenAccount::new(&["paxos-two-values"], &[kept])
        .given(has_only_two_proposals)
        .after(TWO_BALLOTS)
        .concluding()];

const TWO_BALLOTS: &[WrittenStep] = &[
    WrittenStep::showing(Trigger::Send(kinds::PREPARE.name), |moment| {
        let template =
            text!("{Node} wants {value}. First it asks the acceptors to promise ballot {round}.");
        in_ballot(
            moment,
            0,
            &[kinds::PREPARE.name, kinds::PROMISE.name],
            template,
        )
    }),
    WrittenStep::showing(Trigger::Send(kinds::ACCEPT.name), |moment| {
        let template = text!(
            "A majority has promised, and reports no earlier value. So {node} is free to propose {value}."
        );
        in_ballot(moment, 0, &["accept"], template)
    }),
    WrittenStep::showing(Trigger::Send(kinds::ACCEPTED.name), |moment| {
        let at = moment.world.checker::<Agreement>()?.first_chosen?;
        let template = text!(
            "A majority has accepted {value}, so it is chosen. No node knows that yet: each acceptor sees only its own vote."
        );
        let mut step = in_ballot(moment, 0, &["accepted"], template)?;
        step.at = at;
        Some(step)
    }),
    WrittenStep::showing(
        Trigger::Where(|event, _| reaching(event, DECIDED).is_some()),
        |moment| {
            let template = text!("Only the replies tell {node} that {value} is chosen.");
            in_ballot(moment, 0, &["decided"], template)
        },
    ),
    WrittenStep::showing(Trigger::Send(kinds::PREPARE.name), |moment| {
        let template = text!(
            "{Node} wants {value}. But the promises for its ballot report {first}, so it must propose {first} instead."
        );
        in_ballot(
            moment,
            1,
            &[kinds::PREPARE.name, kinds::PROMISE.name, kinds::ACCEPT.name],
            template,
        )
    }),
];

/// Returns whether the run fits the account: standard single-decree Paxos, two scripted proposals,
/// and no faults.
fn has_only_two_proposals(world: &dyn World) -> bool {
    let scenario = world.scenario();
    let defaults = scenario.spec.defaults();
    let is_default = |name: &&str| scenario.settings.0.get(name) == defaults.0.get(name);
    let variants = [
        settings::MULTI.name,
        settings::LEARN.name,
        settings::QUORUM.name,
        settings::PREPARE_QUORUM.name,
        settings::ACCEPT_QUORUM.name,
        settings::BROKEN.name,
    ];
    scenario.script.len() == 2
        && scenario.script.iter().all(FaultInjection::is_in_baseline)
        && scenario.servers() > 1
        && variants.iter().all(is_default)
}

/// Returns the proposal that the event reports, if the event reaches `stage`.
fn reaching(event: &Event, stage: u8) -> Option<Proposal> {
    let EventKind::Claimed(claim) = &event.kind else {
        return None;
    };
    let (reached, label) = claimed(claim)?;
    (reached == stage).then_some(Proposal::of(label))
}

/// Returns the proposals that reach `stage`, in the order of the trace.
fn proposals(world: &dyn World, stage: u8) -> impl Iterator<Item = Proposal> {
    let events = world.event_log().events.iter();
    events.filter_map(move |event| reaching(event, stage))
}

/// Builds a step about the run's ballot with this zero-based `index`. The step highlights that
/// ballot's messages of the given `kinds`, and the nodes that exchange them.
fn in_ballot(
    moment: StepContext<'_>,
    index: usize,
    kinds: &[&str],
    template: &str,
) -> Option<AccountStep> {
    let world = moment.world;
    let ballot = proposals(world, PREPARING).nth(index)?.ballot;
    let wanted = |index| Some(proposals(world, PROPOSED).nth(index)?.value.shown());
    let fields = Fields::new(&world.scenario().membership)
        .node("node", ballot.proposer)
        .number("round", ballot.number)
        .text("value", wanted(index)?)
        .text("first", wanted(0)?);
    let step = AccountStep::new(moment.at, say(template, &fields).text);
    Some(step.with_messages(world, &|transit| {
        Proposal::of(transit.label).ballot == ballot
            && kinds.contains(&KINDS[usize::from(transit.kind)].name)
    }))
}

/// Returns the closing step, if the second of two ballots wanted another value but adopted that of
/// the first.
fn kept(world: &dyn World) -> Option<AccountStep> {
    let agreement = world.checker::<Agreement>()?;
    let value = agreement.first_value?;
    let mut wanted = proposals(world, PROPOSED).map(|proposal| proposal.value);
    let is_contested = wanted.next()? == value && wanted.next()? != value;
    let mut events = world.event_log().events.iter();
    let is_adopted = events.any(|event| Trigger::Rule(rules::ADOPT.name).is(event, world));
    let is_kept = agreement.ballots == 2 && agreement.chosen == 1 && is_adopted;
    let sentence = t!(
        "{value} was chosen once a majority had accepted it, before any node knew. Any two majorities overlap, so every later ballot finds {value} and keeps it.",
        value = value.shown()
    );
    (is_contested && is_kept).then_some(AccountStep::new(world.now(), sentence))
}
