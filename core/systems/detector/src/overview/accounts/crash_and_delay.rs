//! The account of a monitor that hears the same silence from a crashed node and from a slow one.
//!
//! An account explains a run in a few captioned steps. Here one node crashes and is rightly
//! suspected. The network then delays another node's heartbeats. Depending on the timeout, the
//! monitor either suspects that live node too, or waits long enough and pays with slower detection
//! of the crash.

use super::has_heartbeats;
use crate::kinds;
use crate::spec::{settings, suspicions};
use quorumscope_engine::base::time::Time;
use quorumscope_engine::declarations::account::{
    AccountStep, StepContext, Trigger, WrittenAccount, WrittenStep,
};
use quorumscope_engine::drawing::stage::duration;
use quorumscope_engine::fault::names;
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::text::template::{Fields, say};
use quorumscope_engine::trace::{Event, EventKind};
use quorumscope_engine::world::World;
use quorumscope_engine::{t, text};

pub(super) const SAME_SILENCE: WrittenAccount =
    WrittenAccount::new(&["crashed-or-slow"], &[ending])
        .given(|world| has_heartbeats(world) && Plot::of(world).is_some())
        .after(&[
            WrittenStep::showing(Trigger::Send(kinds::BEAT.name), heartbeats),
            WrittenStep::showing(Trigger::Action(names::CRASH), crash),
            WrittenStep::showing(Trigger::Start, detection),
            WrittenStep::showing(Trigger::Action(names::SLOW), delay),
        ])
        .concluding();

/// The roles of the nodes in the script: one node crashes, and then the link from `slow` to
/// `monitor` becomes slow.
struct Plot {
    crashed: NodeId,
    slow: NodeId,
    monitor: NodeId,
    slowed_at: Time,
}

impl Plot {
    /// Reads the roles from the script. Returns `None` unless the script is exactly a crash, a slow
    /// link between two other nodes, and the restart of the crashed node.
    fn of(world: &dyn World) -> Option<Self> {
        let [crash, delay, restart] = &world.scenario().script[..] else {
            return None;
        };
        let plot = Self {
            crashed: crash.args.node("node")?,
            slow: delay.args.node("from")?,
            monitor: delay.args.node("to")?,
            slowed_at: delay.at,
        };
        let actions = [crash, delay, restart].map(|action| action.fault.name);
        let fits = actions == [names::CRASH, names::SLOW, names::RESTART]
            && restart.args.node("node") == Some(plot.crashed)
            && ![plot.slow, plot.monitor].contains(&plot.crashed);
        fits.then_some(plot)
    }

    /// Returns when the monitor detects the crash, and how long the detection took, as text.
    fn detection(&self, world: &dyn World) -> Option<(Time, String)> {
        let mut all_suspicions = suspicions(world).into_iter();
        let first = all_suspicions
            .find(|suspicion| (suspicion.by, suspicion.node) == (self.monitor, self.crashed))?;
        Some((first.at, duration(first.at.since(first.down?))))
    }

    /// Returns the fields for a sentence about the monitor, `{who}`, and one of its peers,
    /// `{node}`.
    fn fields<'a>(&self, world: &'a dyn World, peer: NodeId) -> Fields<'a> {
        Fields::new(&world.scenario().membership)
            .node("who", self.monitor)
            .node("node", peer)
    }

    /// Returns whether the event delivers a heartbeat that was sent over the link after it became
    /// slow.
    fn is_late_heartbeat(&self, event: &Event) -> bool {
        matches!(&event.kind, EventKind::Delivered(beat)
            if (beat.from, beat.to) == (self.slow, self.monitor) && beat.sent >= self.slowed_at)
    }
}

fn heartbeats(StepContext { world, at, .. }: StepContext<'_>) -> Option<AccountStep> {
    let config = settings(&world.scenario().settings);
    let sentence = t!(
        "Each node sends the others a heartbeat every {beat}.",
        beat = duration(config.heartbeat_interval)
    );
    (config.central_monitor().is_none()).then(|| AccountStep::new(at, sentence))
}

fn crash(StepContext { world, at, .. }: StepContext<'_>) -> Option<AccountStep> {
    let plot = Plot::of(world)?;
    let fields = plot.fields(world, plot.crashed);
    let template = text!("{Node} crashes. It cannot say so: its heartbeats just stop.");
    Some(AccountStep::naming(at, say(template, &fields)))
}

fn detection(StepContext { world, .. }: StepContext<'_>) -> Option<AccountStep> {
    let plot = Plot::of(world)?;
    let (at, time) = plot.detection(world)?;
    let fields = plot.fields(world, plot.crashed).text("time", time);
    let template =
        text!("{Who} hears nothing, and suspects {node}: rightly, {time} after the crash.");
    Some(AccountStep::naming(at, say(template, &fields)))
}

fn delay(StepContext { world, at, .. }: StepContext<'_>) -> Option<AccountStep> {
    let plot = Plot::of(world)?;
    let fields = plot.fields(world, plot.slow);
    let template = text!("{Node} is alive, but the network now delays its heartbeats to {who}.");
    Some(AccountStep::naming(at, say(template, &fields)))
}

/// Returns the closing step, if the slow link causes the only false positive or the run has none.
fn ending(world: &dyn World) -> Option<AccountStep> {
    let plot = Plot::of(world)?;
    let (detected, time) = plot.detection(world)?;
    let mut events = world.event_log().events.iter();
    let arrival = events.find(|event| plot.is_late_heartbeat(event))?.at;
    let mut mistakes = suspicions(world);
    mistakes.retain(|suspicion| suspicion.is_false);
    let (at, template) = match mistakes[..] {
        [] => (
            arrival.max(detected),
            text!(
                "{Who} waits long enough for the late heartbeats of {node}. With this timeout, detecting the crash takes {time}."
            ),
        ),
        [only]
            if (only.by, only.node) == (plot.monitor, plot.slow)
                && (detected..arrival).contains(&only.at) =>
        {
            (
                only.at,
                text!(
                    "{Who} has suspected {node} too: a false positive. A timeout cannot tell a slow node from a crashed one."
                ),
            )
        }
        _ => return None,
    };
    let fields = plot.fields(world, plot.slow).text("time", time);
    Some(AccountStep::naming(at, say(template, &fields)))
}
