//! Explains view changes step by step.
//!
//! Three causes are covered: the primary crashes (`CRASH` and `late_reply`), the primary ignores a
//! client (`censored`), or a healthy primary is too slow for the timeout (`SHORT_TIMEOUT` and
//! `voted_out`).
//!
//! All three follow the *late request*, which is the oldest request still unanswered when the first
//! replica calls for a view change. A step returns `None` if the recorded run does not fit its
//! sentence.

use super::reading::{
    Sent, fields, first_execution, has_losses, including, is_textbook, latency, name, request_of,
    senders, sent, servers, step, view_changes, without_faults,
};
use crate::replica::primary;
use crate::{kinds, rules, spec};
use quorumscope_engine::check::property::PropertyStatus;
use quorumscope_engine::declarations::account::{AccountStep, StepContext, Trigger, WrittenStep};
use quorumscope_engine::drawing::stage::duration;
use quorumscope_engine::fault::{FaultInjection, names};
use quorumscope_engine::model::protocol::{Label, NodeId};
use quorumscope_engine::primitives::membership::NodeFilter;
use quorumscope_engine::text;
use quorumscope_engine::text::template::Fields;
use quorumscope_engine::trace::EventKind;
use quorumscope_engine::trace::event_log::RequestRecord;
use quorumscope_engine::world::{World, issued_requests};

/// The primary of the first view.
const FIRST: NodeId = NodeId(0);

/// The steps from the crash of the primary to the first votes under its successor.
pub(super) const CRASH: &[WrittenStep] = &[
    WrittenStep::showing(
        Trigger::Action(names::CRASH),
        |StepContext { world, at, .. }| {
            let fields = fields(world).node("primary", FIRST);
            let template = text!("The primary ({primary}) crashes. No other node is told.");
            Some(step(world, at, template, &fields, &[]))
        },
    ),
    WrittenStep::showing(Trigger::Loss(kinds::REQUEST.name), unanswered).optional(),
    WrittenStep::showing(Trigger::Rule(rules::BROADCAST_REQUEST.name), asks_all).optional(),
    WrittenStep::showing(Trigger::Rule(rules::SUSPECT.name), |moment| {
        let template = text!(
            "Timeout. Request {request} is still not executed, so {who} {who:calls|call} for a new primary: VIEW-CHANGE."
        );
        complaints(moment, template)
    }),
    WrittenStep::showing(Trigger::Send(kinds::NEW_VIEW.name), |moment| {
        let template = text!(
            "{Who} takes over as the primary of view 1: its NEW-VIEW proves that {quorum} replicas want the change."
        );
        takes_over(moment, template)
    }),
    WrittenStep::showing(Trigger::Send(kinds::PREPARE.name), votes_again),
];

/// The steps in which a timeout that is too short replaces a healthy primary.
pub(super) const SHORT_TIMEOUT: &[WrittenStep] = &[
    WrittenStep::showing(
        Trigger::Where(|event, world| {
            Sent::by(event, kinds::PRE_PREPARE.name)
                .is_some_and(|sent| is_for_late(world, sent.label))
        }),
        healthy_proposal,
    ),
    WrittenStep::showing(
        Trigger::Where(|event, world| {
            Sent::by(event, kinds::PREPARE.name).is_some_and(|sent| is_for_late(world, sent.label))
        }),
        timed_votes,
    ),
    WrittenStep::showing(Trigger::Rule(rules::SUSPECT.name), |moment| {
        let template = text!(
            "Time is up. To a timer, slow looks like dead, so {who} {who:calls|call} for a new primary."
        );
        complaints(moment, template)
    }),
    WrittenStep::showing(Trigger::Send(kinds::NEW_VIEW.name), |moment| {
        let template = text!("{Who} takes over in a view change, and the voting starts again.");
        takes_over(moment, template)
    }),
];

/// Returns whether the only fault is a crash without a restart.
pub(super) fn has_one_crash(world: &dyn World) -> bool {
    let scenario = world.scenario();
    let is_crash = |fault: &FaultInjection| fault.fault.name == names::CRASH;
    let script = scenario.script.iter();
    let mut faults = script.filter(|action| !action.is_in_baseline());
    (faults.next()).is_some_and(|fault| is_crash(fault) && fault.until.is_none())
        && faults.next().is_none()
        && is_textbook(scenario)
}

/// Returns whether the only faults are replicas that ignore a client.
pub(super) fn has_only_censors(world: &dyn World) -> bool {
    let script = world.scenario().script.iter();
    let mut faults = script.filter(|action| !action.is_in_baseline());
    faults.clone().next().is_some()
        && faults.all(|fault| fault.args.name("behaviour") == Some("ignored-client"))
}

/// Returns whether nothing fails, but the two rounds of votes may take longer than a backup's
/// timer.
pub(super) fn may_time_out(world: &dyn World) -> bool {
    let scenario = world.scenario();
    let timeout = spec::settings(&scenario.settings).view_timeout;
    scenario.script.is_empty()
        && scenario.latency.p999().times(2) >= timeout
        && is_textbook(scenario)
}

/// Returns the late request: the oldest that is unanswered when the first replica calls for a view
/// change.
fn late(world: &dyn World) -> Option<&RequestRecord> {
    let mut events = world.event_log().events.iter();
    let first_view_change = events.find_map(|event| Sent::by(event, kinds::VIEW_CHANGE.name))?;
    let unanswered =
        issued_requests(world).filter(|request| request.is_open_at(first_view_change.at));
    unanswered.min_by_key(|request| request.at)
}

fn is_for_late(world: &dyn World, label: Label) -> bool {
    late(world).is_some_and(|late| request_of(world, label) == Some(late.op))
}

/// Returns the messages of this kind and view that propose or vote for the late request.
fn for_late(world: &dyn World, kind: &str, view: u32) -> Option<Vec<Sent>> {
    let op = late(world)?.op;
    let is_for_request = |label: Label| label.view == view && request_of(world, label) == Some(op);
    Some(sent(world, kind, &is_for_request))
}

/// Returns the template fields for a sentence about the late request.
fn about_late(world: &dyn World) -> Option<Fields<'_>> {
    Some(fields(world).text("request", name(world, late(world)?.op)))
}

/// Returns the step in which the client's first attempt is lost at the crashed primary.
fn unanswered(moment: StepContext<'_>) -> Option<AccountStep> {
    let world = moment.world;
    let event = moment.event;
    let at = moment.at;
    let (op, EventKind::Dropped(lost, _)) = (late(world)?.op, &event.kind) else {
        return None;
    };
    let is_first_attempt = lost.sent == late(world)?.at && lost.from == op.client;
    let template = text!("The client has no reply: it has sent {request} to the crashed primary.");
    let step = step(world, at, template, &about_late(world)?, &[]);
    is_first_attempt.then(|| including(step, &[op.client, FIRST]))
}

/// Returns the step in which the client times out and sends its request to all replicas.
fn asks_all(moment: StepContext<'_>) -> Option<AccountStep> {
    let world = moment.world;
    let event = moment.event;
    let at = moment.at;
    let mut copies = sent(world, kinds::REQUEST.name, &|_| true);
    copies.retain(|copy| copy.at == at && copy.from == event.node);
    let template = text!(
        "Timeout. The client sends {request} to all replicas. They give the primary {timeout} to get it executed."
    );
    let step = step(world, at, template, &about_late(world)?, &copies);
    let running = servers(world, &|node| node != FIRST);
    (event.node == late(world)?.op.client).then(|| including(step, &running))
}

/// Returns a step about the replicas that call for view 1 on their own, before another replica's
/// call can have reached them.
fn complaints(
    StepContext { world, at, .. }: StepContext<'_>,
    template: &str,
) -> Option<AccountStep> {
    let first_arrival = at + world.scenario().latency.sampled_mean();
    let mut calls = sent(world, kinds::VIEW_CHANGE.name, &|label| label.view == 1);
    calls.retain(|call| call.at == at || call.at < first_arrival);
    let is_waiting = first_execution(world, late(world)?.op).is_none_or(|entry| entry.at >= at);
    let fields = about_late(world)?.nodes("who", &senders(world, &calls));
    is_waiting.then(|| step(world, at, template, &fields, &calls))
}

/// Returns the step in which the primary of view 1 sends its NEW-VIEW.
fn takes_over(moment: StepContext<'_>, template: &str) -> Option<AccountStep> {
    let new_view =
        Sent::by(moment.event, kinds::NEW_VIEW.name).filter(|sent| sent.label.view == 1)?;
    let fields = fields(moment.world).node("who", new_view.from);
    Some(step(
        moment.world,
        moment.at,
        template,
        &fields,
        &[new_view],
    ))
}

/// Returns the step in which the remaining replicas vote for the late request in view 1.
fn votes_again(StepContext { world, .. }: StepContext<'_>) -> Option<AccountStep> {
    let votes = for_late(world, "prepare", 1)?;
    let running = servers(world, &|node| node != FIRST);
    let fields = about_late(world)?.number("count", running.len() as u64);
    let template = text!(
        "The {count} running replicas are enough for a quorum, and vote for {request} under the new primary."
    );
    let step = step(world, votes.first()?.at, template, &fields, &votes);
    Some(including(step, &running))
}

/// Returns the closing step, if the primary's crash delays a request by one view change and no
/// request is lost.
pub(super) fn late_reply(world: &dyn World) -> Option<AccountStep> {
    let request = late(world)?;
    let (usual_latency, usual_views) = without_faults(world, request.op)?;
    let is_crash_the_cause = !world.node_status(FIRST).up
        && usual_views == 0
        && view_changes(world, request)? == 1
        && latency(request)? > usual_latency;
    let fields = about_late(world)?
        .text("time", duration(latency(request)?))
        .text("usual", duration(usual_latency));
    let template = text!(
        "The primary's crash only costs time: after the view change, {request} is answered in {time} instead of {usual}."
    );
    let is_harmless = issued_requests(world).all(|request| request.response.is_some());
    let conclusion = step(world, request.response?.0, template, &fields, &[]);
    (is_crash_the_cause && is_harmless).then_some(conclusion)
}

/// Returns the closing step, if the first primary ignores a client whose request is then answered
/// in a later view.
pub(super) fn censored(world: &dyn World) -> Option<AccountStep> {
    let scenario = world.scenario();
    let censor = (scenario.script.iter()).find(|action| action.corrupts(FIRST).is_some())?;
    // The behaviour names the ignored client, or else applies to the first client.
    let ignored = (censor.args.node("client"))
        .or_else(|| scenario.membership.matching(NodeFilter::Requesting).next())?;
    let request = late(world).filter(|request| request.op.client == ignored)?;
    let views = view_changes(world, request)?;
    let (_, usual_views) = without_faults(world, request.op)?;
    let is_censor_the_cause = censor.at <= request.at && views > 0 && usual_views == 0;
    let is_harmless = issued_requests(world).all(|request| request.response.is_some())
        && world.properties().iter().all(PropertyStatus::holds);
    let fields = about_late(world)?
        .node("client", ignored)
        .number("views", views)
        .text("time", duration(latency(request)?));
    let template = text!(
        "The primary ignores {client}, so the backups replace it. After {views:a view change|# view changes}, {request} is answered in {time}."
    );
    let conclusion = step(world, request.response?.0, template, &fields, &[]);
    (is_censor_the_cause && is_harmless).then(|| including(conclusion, &servers(world, &|_| true)))
}

/// Returns the step in which the healthy primary proposes the late request.
fn healthy_proposal(moment: StepContext<'_>) -> Option<AccountStep> {
    let world = moment.world;
    let event = moment.event;
    let at = moment.at;
    let proposal = Sent::by(event, kinds::PRE_PREPARE.name).filter(|sent| sent.label.view == 0)?;
    let delay = world.scenario().latency.sampled_mean();
    let fields = about_late(world)?.text("delay", duration(delay));
    let template =
        text!("The primary is healthy, and proposes {request}. But a message takes about {delay}.");
    Some(step(world, at, template, &fields, &[proposal]))
}

/// Returns the step in which the backups vote while their timers run.
fn timed_votes(StepContext { world, at, .. }: StepContext<'_>) -> Option<AccountStep> {
    let template = text!(
        "The backups vote, but their timer allows only {timeout} for PREPARE and COMMIT together."
    );
    let votes = for_late(world, "prepare", 0)?;
    Some(step(world, at, template, &about_late(world)?, &votes))
}

/// Returns the closing step, if another primary takes over although nothing is lost and no replica
/// fails.
pub(super) fn voted_out(world: &dyn World) -> Option<AccountStep> {
    let request = late(world).filter(|_| !has_losses(world))?;
    let new_view = *sent(world, kinds::NEW_VIEW.name, &|_| true).first()?;
    let views = view_changes(world, request).unwrap_or(0);
    let mut fields = about_late(world)?;
    let mut at = new_view.at + world.scenario().latency.sampled_mean();
    // A request may also commit in the old view, while the replicas leave it.
    if let Some((answered, _)) = request.response
        && views > 0
    {
        let time = duration(answered.since(request.at));
        fields = fields.number("views", views).text("time", time);
        at = answered;
    }
    let template = text!(
        "The timeout is too short, and a healthy primary is voted out.[ After {views:a view change|# view changes}, {request} is answered in {time}.]"
    );
    let is_replaced = primary(new_view.label.view, world.scenario().votes().n) != FIRST;
    is_replaced.then(|| step(world, at.min(world.now()), template, &fields, &[]))
}
