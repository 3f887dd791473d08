//! The store's overview on the page's first screen, and its suggested experiments.

mod accounts;

use crate::spec::settings;
pub(super) use accounts::ACCOUNTS;
use quorumscope_engine::base::quorum::ReadWrite;
use quorumscope_engine::declarations::experiment::{
    Experiment, has_requests_left, is_named, on_spare,
};
use quorumscope_engine::declarations::overview::Bound;
use quorumscope_engine::model::parameter::Value;
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::trace::event_log::EventLog;
use quorumscope_engine::trace::{Event, EventKind, Recipients};
use quorumscope_engine::world::World;
use quorumscope_engine::{t, text};
use serde_json::json;

pub(super) const EXPERIMENTS: &[Experiment] = &[
    Experiment::inject(text!("Crash a replica"), |scenario| {
        on_spare(scenario, "crash", 0)
    })
    .when(|world| has_requests_left(world) && asked_replica(world).is_some())
    .aimed_at(asked_replica)
    .promises(
        "lost(to = target, reason = crashed) \
            and (all_answered or down > 1 or scenario(\"settings.ask\") == \"exact\")",
    ),
    Experiment::rerun(text!("Read and write one replica only"), |_| {
        Some(json!({ "settings": { "r": 1, "w": 1, "ask": "exact" } }))
    })
    .promises("max(response.replies) == 1 and messages < before.messages"),
    Experiment::inject(text!("Send a read"), |_| Some(json!({ "do": "read" }))).promises(
        "count(response(read = true)) > before.count(response(read = true)) or down > 0 \
            and failed > before.failed",
    ),
    Experiment::inject(text!("Send a write"), |_| Some(json!({ "do": "write" }))).promises(
        "count(response(read = false)) > before.count(response(read = false)) or down > 0 \
            and failed > before.failed",
    ),
];

/// Returns whether these read replies all belong to writes, which first read the version that they
/// must exceed.
pub(crate) fn precede_writes(log: &EventLog, replies: &[&Event]) -> bool {
    let request = |reply: &Event| {
        let EventKind::Sent {
            label,
            to: Recipients::One(client),
            ..
        } = reply.kind
        else {
            return None;
        };
        let index = (label.sequence as usize).checked_sub(1)?;
        log.requests.get(client.index())?.get(index)
    };
    let is_write = |reply: &&Event| request(reply).is_some_and(|request| !request.op.read);
    replies.iter().all(is_write)
}

/// Returns the highest-numbered replica to which a message is in flight, among those that the
/// script leaves alone.
fn asked_replica(world: &dyn World) -> Option<NodeId> {
    let scenario = world.scenario();
    let mut highest = None;
    world.in_flight(&mut |message| {
        let to = message.transit.to;
        if to.0 < scenario.servers() && !is_named(scenario, to) {
            highest = highest.max(Some(to));
        }
    });
    highest
}

/// Reports whether read and write quorums intersect. Returns `None` for primary-backup replication,
/// which has neither.
pub(crate) fn bound(scenario: &Scenario) -> Option<Bound> {
    let settings = &scenario.settings;
    if settings.name(settings::MODE.name) != Some("quorum") {
        return None;
    }
    let size = |name| match (scenario.spec.derived_default)(name, settings, &scenario.membership)? {
        Value::Number(size) => Some(size as u32),
        _ => None,
    };
    let fallbacks = settings.number(settings::SLOPPY.name).unwrap_or(0) as u32;
    let n = u32::from(scenario.servers())
        .saturating_sub(fallbacks)
        .max(1);
    let quorums = ReadWrite::of(n, size(settings::R.name)?, size(settings::W.name)?);
    let holds = quorums.reads_see_writes();
    let description = if !holds {
        t!("R + W > N fails: a read can miss the last write.")
    } else if fallbacks > 0 {
        t!("R + W > N holds, but a sloppy quorum can still miss a write.")
    } else {
        t!("R + W > N holds: read and write quorums intersect.")
    };
    Some(Bound {
        setting: settings::W.name,
        threshold: Some(n - quorums.read),
        holds,
        description: description.into(),
    })
}
