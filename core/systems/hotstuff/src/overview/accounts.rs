//! The written account of basic HotStuff's first view, which explains a run without faults in a few
//! captioned steps.
//!
//! The steps follow one block through its three rounds of votes. The conclusion is that every
//! message goes to or from the leader, so the cost grows only linearly with the number of replicas.

use crate::kinds::index::{NEW_VIEW, REPLY, REQUEST, TIMEOUT};
use crate::kinds::{self, KINDS};
use crate::stage::EMPTY;
use quorumscope_bft::stage::batch_name;
use quorumscope_engine::declarations::account::{
    AccountStep, StepContext, Trigger, WrittenAccount, WrittenStep,
};
use quorumscope_engine::model::parameter::Value;
use quorumscope_engine::text;
use quorumscope_engine::text::template::{Fields, say};
use quorumscope_engine::trace::EventKind;
use quorumscope_engine::world::{World, issued_requests};

pub(crate) const ACCOUNTS: &[WrittenAccount] =
    &[WrittenAccount::new(&["hotstuff-phases"], &[linear_cost])
        .given(is_basic_without_faults)
        .after(PHASES)
        .concluding()];

const FIRST_VIEW: u32 = 1;

const PHASES: &[WrittenStep] = &[
    WrittenStep::showing(Trigger::Send(kinds::PREPARE.name), |moment| {
        let template = text!("The leader, {node}, proposes a block with request {request}.");
        phase(moment, &[kinds::PREPARE.name], template)
    }),
    WrittenStep::showing(Trigger::Send(kinds::PREPARE_VOTE.name), |moment| {
        let template = text!("Each replica sends its signed vote to the leader alone.");
        phase(moment, &[kinds::PREPARE_VOTE.name], template)
    }),
    WrittenStep::showing(Trigger::Send(kinds::PRE_COMMIT.name), |moment| {
        let template = text!(
            "The leader sends {quorum} votes on as one quorum certificate. Even a Byzantine leader could not forge their signatures."
        );
        phase(
            moment,
            &[kinds::PRE_COMMIT.name, kinds::PRE_COMMIT_VOTE.name],
            template,
        )
    }),
    WrittenStep::showing(Trigger::Send(kinds::COMMIT.name), |moment| {
        let template = text!(
            "A second round of votes gives a second certificate. It locks the replicas on the block, against rival proposals."
        );
        phase(
            moment,
            &[kinds::COMMIT.name, kinds::COMMIT_VOTE.name],
            template,
        )
    }),
    WrittenStep::showing(Trigger::Send(kinds::DECIDE.name), |moment| {
        let template = text!(
            "The third certificate commits the block. The replicas execute {request} and reply."
        );
        phase(moment, &[kinds::DECIDE.name], template)
    }),
];

/// Returns whether the account applies: nothing fails, there is one client, and only the variant
/// differs from the defaults.
fn is_basic_without_faults(world: &dyn World) -> bool {
    let scenario = world.scenario();
    let variant = Some(Value::Name("basic"));
    let basic = (scenario.spec).with(&scenario.spec.defaults(), "variant", variant);
    scenario.script.is_empty() && scenario.clients() == 1 && scenario.settings == basic
}

/// Returns the template fields that every sentence of the account may use.
fn fields(world: &dyn World) -> Option<Fields<'_>> {
    let scenario = world.scenario();
    let request = issued_requests(world).next()?;
    let fields = Fields::new(&scenario.membership)
        .number("quorum", scenario.votes().quorum)
        .text("request", batch_name(world, &[request.op], EMPTY));
    Some(fields)
}

/// Builds a step that points at the first view's messages of these `kinds`, and at the nodes that
/// exchange them.
fn phase(moment: StepContext<'_>, kinds: &[&str], template: &str) -> Option<AccountStep> {
    let fields = fields(moment.world)?.node("node", moment.event.node);
    let step = AccountStep::new(moment.at, say(template, &fields).text);
    Some(step.with_messages(moment.world, &|transit| {
        transit.label.view == FIRST_VIEW && kinds.contains(&KINDS[usize::from(transit.kind)].name)
    }))
}

/// Builds the concluding step, which counts the messages of the first view.
///
/// Returns `None` unless the first request is answered without a timeout, and its view has seven
/// messages per follower.
fn linear_cost(world: &dyn World) -> Option<AccountStep> {
    let (at, _) = issued_requests(world).next()?.response?;
    let mut count = 0;
    for event in &world.event_log().events {
        if let EventKind::Sent {
            kind, label, to, ..
        } = &event.kind
            && is_counted(*kind, label.view)
        {
            count += to.copies();
        }
    }
    let followers = u64::from(world.scenario().servers()) - 1;
    // Each follower receives four messages from the leader, and sends three votes.
    let is_linear = count == 7 * followers && world.stats().sent[TIMEOUT] == 0;
    let fields = fields(world)?.number("count", count);
    let template = text!(
        "Agreeing on {request} took {count} messages, each to or from the leader. Certificates replace all-to-all voting, so that number grows only linearly with the replicas."
    );
    let conclusion = AccountStep::new(at, say(template, &fields).text);
    is_linear.then(|| {
        conclusion.with_messages(world, &|transit| {
            is_counted(transit.kind, transit.label.view)
        })
    })
}

/// Returns whether a message is part of the agreement in the first view.
fn is_counted(kind: u8, view: u32) -> bool {
    view == FIRST_VIEW && ![REQUEST, REPLY, NEW_VIEW].contains(&usize::from(kind))
}
