//! The written account of overlapping quorums.
//!
//! One client writes, reads, writes and reads, while a slow link keeps one replica stale. The
//! conclusion shows whether the last read's quorum overlapped the last write's, as it must if R + W >
//! N.

use crate::kinds;
use crate::spec::{properties, settings};
use crate::stage::schematic;
use quorumscope_engine::analysis::operations::Operations;
use quorumscope_engine::declarations::account::{
    AccountStep, StepContext, Trigger, WrittenAccount, WrittenStep,
};
use quorumscope_engine::declarations::demo::applies_rule;
use quorumscope_engine::fault::names;
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::text;
use quorumscope_engine::text::template::{Fields, say};
use quorumscope_engine::trace::Event;
use quorumscope_engine::trace::event_log::RequestRecord;
use quorumscope_engine::world::{World, issued_requests};

pub(super) const LAGGING_REPLICA: WrittenAccount = WrittenAccount::new(&["write-then-read"], &[ending])
    .given(|world| lagging(world).is_some())
    .after(&[
        WrittenStep::showing(Trigger::Send(kinds::READ.name), |moment| {
            let template = text!("Before it writes, {who} looks up the latest version.");
            step(moment, template)
        }),
        WrittenStep::showing(Trigger::Send(kinds::WRITE.name), |moment| {
            let template = text!("The write goes to all replicas, but the link to {node} is slow.");
            step(moment, template)
        }),
        WrittenStep::showing(Trigger::EndOfRequest, |moment| {
            let template = text!(
                "The write completes with W = {w} {w:acknowledgement|acknowledgements}. {Node} is still stale."
            );
            step(moment, template).filter(|_| has_stored_nothing(moment))
        }),
        WrittenStep::showing(Trigger::Where(is_reply_of_lagging), |moment| {
            let template = text!(
                "{Node} answers the read with a stale copy. The read takes the highest version of R = {r} {r:reply|replies}."
            );
            step(moment, template).filter(|_| has_stored_nothing(moment))
        }),
        WrittenStep::showing(Trigger::Send(kinds::WRITE.name), |moment| {
            let template = text!("The next write is late at {node} too, and another read follows.");
            step(moment, template)
        }),
    ])
    .concluding();

/// Returns the replica at the end of a slow link, if that link is the only fault and requests go to
/// all replicas.
fn lagging(world: &dyn World) -> Option<NodeId> {
    let scenario = world.scenario();
    let config = settings(&scenario.settings, &scenario.membership);
    let mut faults = scenario.script.iter().filter(|action| action.is_failure());
    let slow = faults.next()?;
    let is_plain = slow.fault.name == names::SLOW
        && slow.until.is_none()
        && faults.next().is_none()
        && config.read_first
        && !(config.primary || config.exact || config.write_back);
    slow.args.node("to").filter(|_| is_plain)
}

/// Returns the last read, if one client writes, reads, writes and reads, each after the previous
/// request has ended.
fn last_read(world: &dyn World) -> Option<&RequestRecord> {
    let requests = Vec::from_iter(issued_requests(world));
    let reads = requests.iter().map(|request| request.op.read);
    let is_sequential = requests.windows(2).all(|pair| {
        (pair[0].op.client, pair[0].op.key) == (pair[1].op.client, pair[1].op.key)
            && pair[0].response.is_some_and(|(at, _)| at <= pair[1].at)
    });
    (reads.eq([false, true, false, true]) && is_sequential).then(|| requests[3])
}

fn is_reply_of_lagging(event: &Event, world: &dyn World) -> bool {
    Trigger::Send(kinds::VALUE.name).is(event, world) && Some(event.node) == lagging(world)
}

/// Returns whether no write has reached the lagging replica yet.
fn has_stored_nothing(StepContext { world, event, .. }: StepContext<'_>) -> bool {
    let node = lagging(world);
    let events = world.event_log().events.iter();
    let mut earlier = events.take_while(|other| other.id < event.id);
    !earlier.any(|other| Some(other.node) == node && applies_rule(other, "store"))
}

/// Builds a step that points at no particular node, since a quorum consists of the replicas that
/// the sentence does not name.
fn step(StepContext { world, at, .. }: StepContext<'_>, template: &str) -> Option<AccountStep> {
    let scenario = world.scenario();
    let config = settings(&scenario.settings, &scenario.membership);
    let fields = Fields::new(&scenario.membership)
        .node("who", last_read(world)?.op.client)
        .node("node", lagging(world)?)
        .number("r", config.r)
        .number("w", config.w);
    Some(AccountStep::new(at, say(template, &fields).text))
}

/// Builds the conclusion: either the quorums of the last read and write had to overlap, or they
/// missed each other.
fn ending(world: &dyn World) -> Option<AccountStep> {
    let scenario = world.scenario();
    let config = settings(&scenario.settings, &scenario.membership);
    let read = last_read(world)?;
    let (at, result) = read.response?;
    let quorums = schematic::build(world, &[])?;
    let mut overlap = quorums.read;
    overlap.retain(|node| quorums.written.contains(node));
    let mut properties = world.properties().iter();
    let fresh = properties
        .find(|status| status.promise.name == properties::FRESH.name && status.checked)?;
    let must_overlap = config.r + config.w > config.replicas;
    let template = match (must_overlap, overlap.is_empty(), fresh.holds()) {
        (true, false, true) => text!(
            "With R + W > N, read and write quorums always overlap, here in {who}. So the read returns the latest value, {value}."
        ),
        (false, true, false) => text!(
            "With R + W ≤ N, the read quorum can miss the write quorum. It does, and the read returns {value}."
        ),
        _ => return None,
    };
    let fields = Fields::new(&scenario.membership)
        .nodes("who", &overlap)
        .text("value", Operations::of(world).result(read.op, result)?);
    Some(AccountStep::new(at, say(template, &fields).text))
}
