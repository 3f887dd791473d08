//! The store's written accounts, each of which explains one kind of run in a few captioned steps.
//!
//! This module has the account of a read after a replica's restart. The submodules cover split
//! brain, overlapping quorums and a skewed clock. Each step checks that the run really fits its
//! sentence, and returns `None` otherwise.

mod overlap;
mod skew;
mod split_brain;

use crate::kinds;
use crate::spec::properties;
use crate::stage::schematic;
use quorumscope_engine::analysis::operations::Operations;
use quorumscope_engine::analysis::space_time::MessageArrow;
use quorumscope_engine::declarations::account::{
    AccountStep, StepContext, Trigger, WrittenAccount, WrittenStep,
};
use quorumscope_engine::fault::{FaultInjection, names};
use quorumscope_engine::model::protocol::Claim;
use quorumscope_engine::text;
use quorumscope_engine::text::template::{Fields, say};
use quorumscope_engine::trace::EventKind;
use quorumscope_engine::world::{World, issued_requests};

pub(crate) const ACCOUNTS: &[WrittenAccount] = &[
    WrittenAccount::new(
        &["read-after-restart"],
        &[repaired_after_restart, read_after_restart],
    )
    .after(MISSED_WRITE)
    .concluding(),
    split_brain::TWO_WRITES,
    split_brain::STILL_SPLIT,
    overlap::LAGGING_REPLICA,
    skew::LAST_WRITE_WINS,
];

const MISSED_WRITE: &[WrittenStep] = &[
    WrittenStep::at(Trigger::Action(names::CRASH), |moment| {
        about_crashed(
            moment,
            text!("{Node} crashes, and misses what is written from now on."),
        )
    }),
    WrittenStep::showing(Trigger::EndOfRequest, write_without_it),
    WrittenStep::at(Trigger::Action(names::RESTART), |moment| {
        about_crashed(
            moment,
            text!(
                "{Node} is back after its crash: a fail-restart failure. It does not know that it has missed a write."
            ),
        )
    }),
];

/// Returns the first crash in the script.
fn crash(world: &dyn World) -> Option<&FaultInjection> {
    let mut script = world.scenario().script.iter();
    script.find(|action| action.fault.name == names::CRASH)
}

/// Fills in a sentence about the replica that crashes.
fn about_crashed(StepContext { world, .. }: StepContext<'_>, template: &str) -> Option<String> {
    let node = crash(world)?.args.node("node")?;
    let fields = Fields::new(&world.scenario().membership).node("node", node);
    Some(say(template, &fields).text)
}

/// Builds the step about a write that the crashed replica misses. The request that ends must be a
/// successful write that began after the crash.
fn write_without_it(moment: StepContext<'_>) -> Option<AccountStep> {
    let EventKind::Claimed(Claim::Answered { op, .. }) = moment.event.kind else {
        return None;
    };
    let request = issued_requests(moment.world).find(|request| request.op == op)?;
    let is_missed = !op.read && request.at >= crash(moment.world)?.at;
    let template = text!("A write completes without {node}: the others are a write quorum.");
    let sentence = about_crashed(moment, template).filter(|_| is_missed)?;
    Some(AccountStep::new(moment.at, sentence))
}

/// Builds the conclusion for the same read as [`read_after_restart`], if that read has also
/// repaired the restarted replica.
fn repaired_after_restart(world: &dyn World) -> Option<AccountStep> {
    let read_at = read_after_restart(world)?.at;
    let node = crash(world)?.args.node("node")?;
    let read = issued_requests(world).find(|request| request.op.read)?;
    let mut arrows = world.event_log().events.iter().filter_map(MessageArrow::of);
    let repair = arrows.find(|arrow| {
        let transit = arrow.transit;
        world.kinds()[usize::from(transit.kind)].name == kinds::REPAIR.name
            && transit.from == read.op.client
            && transit.to == node
            && transit.sent == read_at
            && arrow.lost.is_none()
    })?;
    let (_, result) = read.response?;
    let fields = Fields::new(&world.scenario().membership)
        .node("node", node)
        .text("value", Operations::of(world).result(read.op, result)?);
    let template = text!(
        "Read repair: the client sends the latest value to {node}, whose answer was stale. {Node} has caught up, and stores {value}."
    );
    let mut step = AccountStep::naming(repair.ended, say(template, &fields));
    step.nodes.push(read.op.client);
    Some(step)
}

/// Builds the conclusion that says whether a read returned the latest value.
///
/// The run must have a single read, after the only restart of a replica that was down during the
/// last write.
fn read_after_restart(world: &dyn World) -> Option<AccountStep> {
    let scenario = world.scenario();
    let mut faults = scenario
        .script
        .iter()
        .filter(|action| !action.is_in_baseline());
    let crash = faults.next()?;
    let restart = faults.next()?;
    let mut reads = issued_requests(world).filter(|request| request.op.read);
    let read = reads.next()?;
    let writes = issued_requests(world).filter(|request| !request.op.read);
    let write = writes.max_by_key(|write| write.at)?;
    let (written_at, _) = write.response?;
    let node = crash.args.node("node")?;
    let has_missed_last_write = (crash.fault.name, restart.fault.name)
        == (names::CRASH, names::RESTART)
        && restart.args.node("node") == Some(node)
        && crash.at <= write.at
        && written_at <= restart.at
        && restart.at < read.at
        && write.op.key == read.op.key;
    let quorums = schematic::build(world, &[])?;
    let is_alone = faults.next().is_none() && reads.next().is_none();
    if !has_missed_last_write || !is_alone || quorums.written.contains(&node) {
        return None;
    }
    let (at, result) = read.response?;
    let fields = Fields::new(&scenario.membership)
        .node("node", node)
        .nodes("who", &quorums.read)
        .text("value", Operations::of(world).result(read.op, result)?);
    let mut properties = world.properties().iter();
    let fresh = properties
        .find(|status| status.promise.name == properties::FRESH.name && status.checked)?;
    let template = if fresh.holds() {
        text!(
            "{Node} was down during the last write. A read from {who} returns the latest value, {value}."
        )
    } else {
        text!(
            "{Node} was down during the last write. A read from {who} returns a stale value, {value}."
        )
    };
    let mut step = AccountStep::naming(at, say(template, &fields));
    step.nodes.push(read.op.client);
    Some(step)
}
