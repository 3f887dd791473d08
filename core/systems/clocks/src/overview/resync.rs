//! The account of slow clocks that Cristian's algorithm resets in every period.
//!
//! An account explains a run in a few captioned steps. These steps follow the first node that sets
//! its clock: the request, the reply, the correction by half the round trip, and the drift that
//! follows. The conclusion compares the algorithm's own error with the error that drift adds
//! between synchronizations.

use crate::rules;
use crate::spec::{Mode, settings};
use quorumscope_engine::analysis::space_time::MessageArrow;
use quorumscope_engine::base::time::{Span, Time};
use quorumscope_engine::declarations::account::{
    AccountStep, StepContext, Trigger, WrittenAccount, WrittenStep,
};
use quorumscope_engine::drawing::stage::duration;
use quorumscope_engine::fault::names;
use quorumscope_engine::model::protocol::{Claim, NodeId};
use quorumscope_engine::text::template::{Fields, say};
use quorumscope_engine::trace::{Event, EventKind};
use quorumscope_engine::world::World;
use quorumscope_engine::{t, text};

pub(super) const SLOW_CLOCKS: WrittenAccount =
    WrittenAccount::new(&["drift-and-resync"], &[accuracy])
        .given(has_only_drift)
        .after(CRISTIAN)
        .concluding();

const SERVER: NodeId = NodeId(0);

const CRISTIAN: &[WrittenStep] = &[
    WrittenStep::showing(Trigger::Start, |StepContext { world, at, .. }| {
        let first = corrections(world).next()?;
        let template =
            text!("{Node} asks the time server for the time, and measures the round trip.");
        let fields = Fields::new(&world.scenario().membership).node("node", first.node);
        let step = AccountStep::naming(at, say(template, &fields));
        Some(with_message(
            step,
            first_message(world, first.node, SERVER)?,
        ))
    }),
    WrittenStep::showing(Trigger::Start, |StepContext { world, .. }| {
        let reply = first_message(world, SERVER, corrections(world).next()?.node)?;
        let sentence = t!(
            "The time server replies with its clock reading, which is out of date when it arrives."
        );
        Some(with_message(
            AccountStep::new(reply.transit.sent, sentence),
            reply,
        ))
    }),
    WrittenStep::showing(Trigger::Start, |StepContext { world, .. }| {
        let first = corrections(world).next()?;
        let template = text!(
            "{Node} adds half the round trip, {time}. That is also its error bound: it cannot tell which direction was slower."
        );
        Some(first.step(world, first.at, template, first.bound))
    }),
    WrittenStep::showing(Trigger::Start, |StepContext { world, .. }| {
        let first = corrections(world).next()?;
        let next = corrections(world)
            .filter(|other| other.node == first.node)
            .nth(1)?;
        let template = text!(
            "But its clock runs slow. By the next synchronization, {node} will be {time} behind."
        );
        let halfway = Time(first.at.0.midpoint(next.at.0));
        let step = next.step(world, halfway, template, next.behind()?);
        (next.before < first.after).then_some(step)
    }),
];

/// A step of a node's clock. `before` and `after` are the clock's errors, in microseconds ahead of
/// true time.
struct Correction {
    node: NodeId,
    at: Time,
    before: i64,
    after: i64,
    bound: Span,
}

impl Correction {
    fn of(event: &Event) -> Option<Self> {
        let EventKind::Claimed(Claim::SetClock {
            before,
            after,
            within,
        }) = event.kind
        else {
            return None;
        };
        let now = event.at.0.cast_signed();
        Some(Self {
            node: event.node,
            at: event.at,
            before: before - now,
            after: after - now,
            bound: within?,
        })
    }

    /// Returns how far the clock was behind before the correction, or `None` if it was not behind.
    fn behind(&self) -> Option<Span> {
        (self.before < 0).then_some(Span(self.before.unsigned_abs()))
    }

    /// Builds a step of the account from `template`, with this correction's node as `{node}` and
    /// the given span as `{time}`.
    fn step(&self, world: &dyn World, at: Time, template: &str, time: Span) -> AccountStep {
        let fields = Fields::new(&world.scenario().membership)
            .node("node", self.node)
            .text("time", duration(time));
        AccountStep::naming(at, say(template, &fields))
    }
}

fn corrections(world: &dyn World) -> impl Iterator<Item = Correction> {
    world.event_log().events.iter().filter_map(Correction::of)
}

fn first_message(world: &dyn World, from: NodeId, to: NodeId) -> Option<MessageArrow> {
    let mut arrows = world.event_log().events.iter().filter_map(MessageArrow::of);
    arrows.find(|arrow| (arrow.transit.from, arrow.transit.to) == (from, to))
}

/// Makes a step point at a message, and at its sender and recipient.
fn with_message(mut step: AccountStep, MessageArrow { transit, .. }: MessageArrow) -> AccountStep {
    step.nodes = vec![transit.from, transit.to];
    step.messages.push(transit.message);
    step
}

/// Returns whether the run uses plain Cristian's algorithm, and its only fault is a constant drift
/// of clocks other than the server's.
fn has_only_drift(world: &dyn World) -> bool {
    let scenario = world.scenario();
    let config = settings(&scenario.settings);
    let is_steady = scenario.script.iter().all(|action| {
        action.fault.name == names::DRIFT
            && action.at == Time::ZERO
            && action.until.is_none()
            && action.args.node("node") != Some(SERVER)
    });
    is_steady
        && !scenario.script.is_empty()
        && config.mode == Mode::Cristian
        && config.tries == 1
        && config.min_delay == Span::ZERO
}

/// Returns the closing step, which compares the largest error just after a correction with the
/// largest error that drift causes. Returns `None` unless every error bound held and drift caused
/// the larger error.
fn accuracy(world: &dyn World) -> Option<AccountStep> {
    let mut corrected_nodes = Vec::new();
    let mut error = 0;
    let mut drifted = 0;
    for correction in corrections(world) {
        if correction.after.unsigned_abs() > correction.bound.0 {
            return None;
        }
        error = error.max(correction.after.unsigned_abs());
        // A node's first correction removes its initial offset, so only later corrections measure
        // drift.
        if corrected_nodes.contains(&correction.node) {
            drifted = drifted.max(correction.behind()?.0);
        } else {
            corrected_nodes.push(correction.node);
        }
    }
    // A clock that is ahead is slewed, so it is still wrong just after its synchronization. The
    // sentence does not fit such a run.
    let mut events = world.event_log().events.iter();
    let has_slewed = events.any(|event| Trigger::Rule(rules::SLEW.name).is(event, world));
    let sentence = t!(
        "Cristian's algorithm errs by at most half a round trip; here it errs by up to {error}. Between synchronizations, drift leaves a clock up to {time} behind.",
        error = duration(Span(error)),
        time = duration(Span(drifted))
    );
    let at = corrections(world).last()?.at;
    (drifted > error && !has_slewed).then(|| AccountStep::new(at, sentence))
}
