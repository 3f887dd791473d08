//! A clock's state in reports: its reading, its error, and what it has measured.

use super::{Run, clock_face, error_bound, offset, sources, steady, sync_failure};
use crate::polling::SyncFailure;
use crate::spec::Mode;
use quorumscope_engine::base::json::object::object;
use quorumscope_engine::base::time::Span;
use quorumscope_engine::model::protocol::NodeId;
use serde_json::Value;

fn ms(micros: i64) -> f64 {
    micros as f64 / 1000.0
}

/// Returns a node's state as JSON, with extra fields that depend on the algorithm and the role.
pub(super) fn state(run: &Run<'_>, id: NodeId) -> Value {
    let node = run.node(id);
    let offset = offset(run, id);
    let time_of_day = |reading| {
        let (minutes, seconds) = clock_face(run, reading, ".");
        minutes + &seconds
    };
    let mut state = object!({
        "status": status(run, id),
        "time_of_day": time_of_day(run.now().0 as i64 + offset),
        "offset_ms": ms(offset),
        "worst_error_ms": run.world.worst_clock_error(id).map(Span::ms),
        "correction_ms": ms(node.offset),
        "slew_remaining_ms": ms(node.slew_remaining),
        "set_to": node.estimate.map(time_of_day),
        "error_bound_ms": error_bound(node).map(Span::ms),
    });
    match (node.context.settings.mode, node.is_server()) {
        (Mode::Cristian, false) => state["round_trip_ms"] = node.round_trip.map(Span::ms).into(),
        (Mode::Ntp, false) => state["servers"] = servers(run, id),
        (Mode::Berkeley, _) if id.0 == 0 => {
            let readings = node.last_round.iter();
            let reading_json =
                |&(node, ahead): &(NodeId, i64)| object!({ "node": node, "ahead_ms": ms(ahead) });
            state["readings"] = readings.map(reading_json).collect();
        }
        _ => {}
    }
    state
}

/// Returns the keyword that reports use for a node's state of synchronization.
fn status(run: &Run<'_>, id: NodeId) -> &'static str {
    let node = run.node(id);
    let is_reference = node.context.settings.mode != Mode::Berkeley && sources(run).contains(&id.0);
    match sync_failure(run, id) {
        Some(SyncFailure::NoReply) => "no-reply",
        Some(SyncFailure::NoMajority) => "no-majority",
        Some(SyncFailure::Disagreement) => "servers-disagree",
        None if is_reference => "reference",
        None if node.slew_remaining > 0 => "slewing",
        None if node.estimate.is_some() => "synchronized",
        None => "unsynchronized",
    }
}

/// Lists NTP's best sample of each server. Falsetickers, the servers that disagree with the
/// majority, can be identified only once a majority agrees.
fn servers(run: &Run<'_>, id: NodeId) -> Value {
    let node = run.node(id);
    let selection = node.select(steady(run, id));
    let entries = node.candidates().into_iter().map(|sample| {
        object!({
            "server": sample.server,
            "offset_ms": ms(sample.offset - node.offset),
            "delay_ms": ms(sample.delay),
            "falseticker": selection.as_ref().map(|all| !all.truechimers.contains(&sample)),
        })
    });
    entries.collect()
}
