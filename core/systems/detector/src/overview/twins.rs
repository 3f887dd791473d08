//! Compares twin runs, which the page shows side by side: the monitored peer crashes in one run,
//! and its heartbeats are delayed in the other.
//!
//! The monitor sees exactly the same in both runs, until either its timeout expires or a late
//! heartbeat arrives. A short timeout therefore suspects the slow peer wrongly, and a long timeout
//! notices the crash late.

use super::accounts::{PEER, has_heartbeats, only_fault};
use crate::spec::{settings, suspicions};
use quorumscope_engine::analysis::space_time::MessageArrow;
use quorumscope_engine::base::time::Time;
use quorumscope_engine::declarations::account::{AccountStep, Side, Twins, WrittenAccount};
use quorumscope_engine::drawing::stage::duration;
use quorumscope_engine::fault::names;
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::text::template::{Fields, say};
use quorumscope_engine::trace::EventKind;
use quorumscope_engine::world::World;
use quorumscope_engine::{t, text};

pub(super) const CRASH_OR_DELAY: WrittenAccount =
    WrittenAccount::of_twins(["heartbeats-stop", "heartbeats-late"], crash_or_delay);

/// Builds the captioned steps of the comparison, or returns `None` if the two runs do not support
/// it.
fn crash_or_delay([crashed, slow]: [&dyn World; 2]) -> Option<Twins> {
    let (monitor, fault_at) = monitored([crashed, slow])?;
    let detected = suspicions(crashed).first()?.at;
    let mistake = suspicions(slow).first().copied();
    let arrivals_with_crash = arrivals(crashed, monitor);
    let arrivals_with_delay = arrivals(slow, monitor);
    // The slow run must begin with the same arrivals as the crashed one. The next arrival, if any,
    // is the first late heartbeat.
    let first_late = arrivals_with_delay
        .strip_prefix(&arrivals_with_crash[..])?
        .first()
        .copied();
    if arrivals_with_crash.is_empty() || detected <= fault_at {
        return None;
    }
    let scenario = crashed.scenario();
    let time = duration(detected.since(fault_at));
    let fields = Fields::new(&scenario.membership)
        .node("who", monitor)
        .node("node", PEER)
        .text(
            "beat",
            duration(settings(&scenario.settings).heartbeat_interval),
        )
        .text("time", &time);
    let step = |at, template| AccountStep::new(at, say(template, &fields).text);
    let (turning_point, conclusion) = match mistake {
        Some(mistake) if mistake.at == detected && first_late.is_none_or(|at| at >= detected) => (
            step(
                detected,
                text!(
                    "{Who} hears nothing in either run. Its timeout expires, and it suspects {node}."
                ),
            ),
            step(
                // Only the late heartbeat shows that it was a mistake.
                first_late.unwrap_or(slow.now()),
                text!(
                    "Until its timeout, {who} sees the same in both runs. It cannot tell a crash from a delay: the crashed node is fail-silent."
                ),
            ),
        ),
        Some(_) => return None,
        None => (
            step(
                first_late.filter(|at| *at <= detected)?,
                text!(
                    "A late heartbeat arrives before the timeout expires. Only now do the runs differ for {who}."
                ),
            ),
            step(
                detected,
                text!(
                    "This timeout outlasts the delay, so {who} makes no mistake. The price: the crash goes unnoticed for {time}."
                ),
            ),
        ),
    };
    // A delay cannot be seen before a heartbeat is on its way.
    let held_up = first_send(slow, fault_at).filter(|at| *at < turning_point.at);
    let lead = vec![
        step(
            Time::ZERO,
            text!("{Node} sends {who} a heartbeat every {beat}."),
        ),
        step(
            held_up.unwrap_or(fault_at),
            text!(
                "In one run, {node} crashes. In the other, its heartbeats are correct, but the network makes them late: a timing failure."
            ),
        ),
        turning_point,
    ];
    Some(Twins::new(
        lead,
        conclusion,
        sides(&time, mistake.is_some()),
    ))
}

/// Returns the titles and verdicts of the two runs. `time` is how long the crash went unnoticed,
/// and `is_mistaken` says whether the slow peer was suspected.
fn sides(time: &str, is_mistaken: bool) -> [Side; 2] {
    let verdict = if is_mistaken {
        t!("Wrongly suspected")
    } else {
        t!("Never suspected")
    };
    let detection = t!("Rightly suspected after {time}", time);
    [
        Side::new(t!("A crash"), true, detection),
        Side::new(t!("A delay"), !is_mistaken, verdict),
    ]
}

/// Returns the monitor, and the instant at which its only peer crashes or becomes slow. Returns
/// `None` unless the runs are alike apart from that fault.
fn monitored([crashed, slow]: [&dyn World; 2]) -> Option<(NodeId, Time)> {
    let crash = only_fault(crashed, &[names::CRASH])?;
    let delay = only_fault(slow, &[names::SLOW])?;
    let shared_settings = &crashed.scenario().settings;
    let are_alike = *shared_settings == slow.scenario().settings
        && [crashed.nodes(), slow.nodes()] == [2; 2]
        && [crash.args.node("node"), delay.args.node("from")] == [Some(PEER); 2]
        && (crash.at, crash.until) == (delay.at, None);
    let monitor = settings(shared_settings).central_monitor()?;
    (are_alike && has_heartbeats(crashed)).then_some((monitor, crash.at))
}

/// Returns when the first heartbeat at or after `since` is sent.
fn first_send(world: &dyn World, since: Time) -> Option<Time> {
    let mut events = world.event_log().events.iter();
    let send =
        events.find(|event| event.at >= since && matches!(event.kind, EventKind::Sent { .. }));
    send.map(|event| event.at)
}

/// Returns the times at which heartbeats reach the monitor.
fn arrivals(world: &dyn World, monitor: NodeId) -> Vec<Time> {
    let arrows = world.event_log().events.iter().filter_map(MessageArrow::of);
    let heard = arrows.filter(|arrow| arrow.lost.is_none() && arrow.transit.to == monitor);
    heard.map(|arrow| arrow.ended).collect()
}
