//! Provides the helpers that all of pBFT's accounts share. An *account* explains a finished run in
//! a few captioned steps.
//!
//! The first part queries the recorded run: which messages were sent, which replicas are honest,
//! and how long a request took. The second part builds a step, which is a sentence together with
//! the nodes and messages that it is about.

use crate::flaw;
use crate::kinds::{self, KINDS};
use crate::spec::{self, settings};
use crate::stage::batch_name;
use quorumscope_engine::base::quorum::Quorums;
use quorumscope_engine::base::time::{Span, Time};
use quorumscope_engine::declarations::account::AccountStep;
use quorumscope_engine::drawing::stage::duration;
use quorumscope_engine::model::protocol::{Label, NodeId, Op};
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::t;
use quorumscope_engine::text::template::{Fields, say};
use quorumscope_engine::trace::event_log::{Executed, RequestRecord};
use quorumscope_engine::trace::{Event, EventKind, MessageId};
use quorumscope_engine::world::{World, issued_requests, open};

/// The most nodes that a sentence lists by name. A longer list is replaced by a count.
const MAX_NAMED: usize = 3;
/// The most simulation steps to spend on the run without faults, when comparing latencies.
const MAX_BASELINE_STEPS: u64 = 50_000;
/// The most message delays that a closing caption waits for the messages in flight to arrive.
const MAX_DELAYS: u64 = 4;

/// A sent message. All copies of a multicast count as one message.
#[derive(Clone, Copy)]
pub(super) struct Sent {
    pub(super) at: Time,
    pub(super) from: NodeId,
    pub(super) message: MessageId,
    pub(super) label: Label,
}

impl Sent {
    /// Returns the message that `event` sends, if its kind has this name.
    pub(super) fn by(event: &Event, name: &str) -> Option<Self> {
        match event.kind {
            EventKind::Sent {
                message,
                kind,
                label,
                ..
            } if KINDS[usize::from(kind)].name == name => Some(Self {
                at: event.at,
                from: event.node,
                message,
                label,
            }),
            _ => None,
        }
    }
}

/// Returns the messages of a kind whose label passes `test`, in the order of sending.
pub(super) fn sent(world: &dyn World, kind: &str, test: &dyn Fn(Label) -> bool) -> Vec<Sent> {
    let events = world.event_log().events.iter();
    let messages = events.filter_map(|event| Sent::by(event, kind));
    Vec::from_iter(messages.filter(|sent| test(sent.label)))
}

/// Returns the servers that have sent any of these messages.
pub(super) fn senders(world: &dyn World, messages: &[Sent]) -> Vec<NodeId> {
    servers(world, &|node| messages.iter().any(|sent| sent.from == node))
}

/// Returns the servers that pass `test`.
pub(super) fn servers(world: &dyn World, test: &dyn Fn(NodeId) -> bool) -> Vec<NodeId> {
    let ids = (0..world.scenario().servers()).map(NodeId);
    Vec::from_iter(ids.filter(|node| test(*node)))
}

pub(super) fn is_honest(world: &dyn World, node: NodeId) -> bool {
    world.node_status(node).honest
}

pub(super) fn honest(world: &dyn World) -> Vec<NodeId> {
    servers(world, &|node| is_honest(world, node))
}

/// Returns how many copies of messages of a kind were sent. This works without recorded events.
pub(super) fn count(world: &dyn World, name: &str) -> u64 {
    let index = KINDS.iter().position(|kind| kind.name == name);
    index.map_or(0, |index| world.stats().sent[index])
}

pub(super) fn has_losses(world: &dyn World) -> bool {
    world.stats().dropped.iter().any(|count| *count > 0)
}

/// Returns whether the replicas follow the paper's three phases, with the paper's quorums.
pub(super) fn is_textbook(scenario: &Scenario) -> bool {
    !scenario.settings.flag(settings::WITHOUT_COMMIT.name) && is_textbook_up_to_commit(scenario)
}

/// Returns whether the replicas follow the paper, except that the COMMIT phase may be switched off.
pub(super) fn is_textbook_up_to_commit(scenario: &Scenario) -> bool {
    let settings = spec::settings(&scenario.settings);
    let broken = flaw::SETTING.name;
    scenario.votes() == Quorums::byzantine(scenario.servers().into())
        && scenario.settings.0.get(broken) == scenario.spec.defaults().0.get(broken)
        && !(settings.without_pre_prepare || settings.tentative || settings.read_only)
}

/// Returns the first execution of a request by an honest replica.
pub(super) fn first_execution(world: &dyn World, op: Op) -> Option<&Executed> {
    let logs = honest(world).into_iter().map(|node| world.executed(node));
    let executions = logs.flatten().filter(|entry| entry.ops.contains(&op));
    executions.min_by_key(|entry| entry.at)
}

/// Returns how long the client waited for its reply, or `None` if no reply came.
pub(super) fn latency(request: &RequestRecord) -> Option<Span> {
    Some(request.response?.0.since(request.at))
}

/// Returns how many views begin while a client waits for its reply. Returns `None` if no reply
/// came, or if the run has not kept the necessary events.
pub(super) fn view_changes(world: &dyn World, request: &RequestRecord) -> Option<u32> {
    let wait = request.at..request.response?.0;
    let mut new_views = sent(world, kinds::NEW_VIEW.name, &|_| true);
    // A primary repeats its NEW-VIEW for a replica that has missed it, so count each view only
    // once.
    let mut newest = 0;
    new_views.retain(|sent| {
        let is_new = sent.label.view > newest;
        newest = newest.max(sent.label.view);
        is_new && wait.contains(&sent.at)
    });
    let has_all_events = (world.event_log().events.first()).is_some_and(|event| event.id == 0);
    (has_all_events || count(world, kinds::NEW_VIEW.name) == 0).then_some(new_views.len() as u32)
}

/// Simulates the same scenario without faults, and returns the request's latency and number of view
/// changes there. Returns `None` if the request is not answered within `MAX_BASELINE_STEPS`.
pub(super) fn without_faults(world: &dyn World, op: Op) -> Option<(Span, u32)> {
    let mut baseline = open(&world.scenario().baseline());
    baseline.record(true);
    // Run 100 steps at a time, and stop as soon as the request is answered.
    for _ in 0..MAX_BASELINE_STEPS / 100 {
        baseline.run_until(Time::NEVER, 100);
        let mut requests = issued_requests(&*baseline);
        if let Some(request) =
            requests.find(|request| request.op == op && request.response.is_some())
        {
            return latency(request).zip(view_changes(&*baseline, request));
        }
    }
    None
}

/// Returns the time for a closing caption, when the last request has been executed and answered. If
/// the network falls quiet soon afterwards, returns that later time instead.
pub(super) fn settled(world: &dyn World) -> Time {
    let entries = honest(world)
        .into_iter()
        .flat_map(|node| world.executed(node));
    let executions = entries.filter(|entry| !entry.ops.is_empty());
    let answers = issued_requests(world).filter_map(RequestRecord::end);
    let done = executions.map(|entry| entry.at).chain(answers).max();
    let done = done.unwrap_or(world.now());
    let limit = done + world.scenario().latency.sampled_mean().times(MAX_DELAYS);
    // Look for the first instant within the limit at whose end no message is in flight.
    let events = &world.event_log().events;
    let mut in_flight = 0;
    for instant in events.chunk_by(|one, other| one.at == other.at) {
        for event in instant {
            match &event.kind {
                EventKind::Sent { to, .. } => in_flight += to.copies().cast_signed(),
                EventKind::Delivered(_) | EventKind::Dropped(..) => in_flight -= 1,
                _ => {}
            }
        }
        if in_flight == 0 && (done..=limit).contains(&instant[0].at) {
            return instant[0].at;
        }
    }
    done
}

/// Returns the name that the stage shows for a request.
pub(super) fn name(world: &dyn World, op: Op) -> String {
    batch_name(world, &[op])
}

/// Returns the words for an executed batch, which may be the null request, for use in a sentence.
pub(super) fn described(world: &dyn World, batch: &[Op]) -> String {
    match batch {
        [] => t(world.scenario().spec.sentences.null).into(),
        _ => batch_name(world, batch),
    }
}

/// Returns the request that a proposal or vote is for, or `None` unless the batch has exactly one
/// request.
pub(super) fn request_of(world: &dyn World, label: Label) -> Option<Op> {
    match world.event_log().value(label.digest)?[..] {
        [op] => Some(op),
        _ => None,
    }
}

/// Returns the template fields that any sentence may use: `n`, `quorum` and the view-change
/// `timeout`.
pub(super) fn fields(world: &dyn World) -> Fields<'_> {
    let scenario = world.scenario();
    let timeout = spec::settings(&scenario.settings).view_timeout;
    Fields::new(&scenario.membership)
        .number("n", scenario.servers())
        .number("quorum", scenario.votes().quorum)
        .text("timeout", duration(timeout))
}

/// Builds a step from a template. The step is about the nodes that its sentence names, and about
/// `messages` and their senders.
pub(super) fn step(
    world: &dyn World,
    at: Time,
    template: &str,
    fields: &Fields<'_>,
    messages: &[Sent],
) -> AccountStep {
    let rendered = say(template, fields);
    let mut step = AccountStep::naming(at, rendered.clone());
    step.sentence = rendered.counting(&world.scenario().membership, MAX_NAMED);
    for sent in messages {
        step.messages.push(sent.message);
        if !step.nodes.contains(&sent.from) {
            step.nodes.push(sent.from);
        }
    }
    step
}

/// Adds `nodes` to a step whose sentence names them only as a group, such as "the backups".
pub(super) fn including(mut step: AccountStep, nodes: &[NodeId]) -> AccountStep {
    step.nodes.retain(|node| !nodes.contains(node));
    step.nodes.extend(nodes);
    step
}
