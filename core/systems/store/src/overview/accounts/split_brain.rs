//! The written account of a partition with one write on each side.
//!
//! If both sides have a write quorum, both confirm their write, which is a split brain. Otherwise
//! at most one write succeeds.

use crate::kinds;
use crate::spec::settings;
use quorumscope_engine::base::sorted::sorted_by_key;
use quorumscope_engine::check::property::PropertyStatus;
use quorumscope_engine::declarations::account::{
    AccountStep, StepContext, Trigger, WrittenAccount, WrittenStep,
};
use quorumscope_engine::fault::names;
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::text::template::{Fields, say};
use quorumscope_engine::trace::event_log::RequestRecord;
use quorumscope_engine::world::{World, issued_requests};
use quorumscope_engine::{t, text};

pub(super) const TWO_WRITES: WrittenAccount = WrittenAccount::new(&["two-sides-write"], &[ending])
    .after(&[
        WrittenStep::at(Trigger::Action(names::PARTITION), |_| {
            Some(t!("A partition leaves some replicas and one client on each side.").into())
        }),
        WrittenStep::showing(Trigger::Send(kinds::WRITE.name), |moment| write(moment, 0)),
        WrittenStep::showing(Trigger::Action(names::WRITE), |moment| write(moment, 1)),
    ])
    .concluding();

/// The account of a run that goes on after its split brain. Further faults and requests do not end
/// a split brain while the partition lasts.
pub(super) const STILL_SPLIT: WrittenAccount =
    WrittenAccount::new(&[], &[still_split]).concluding();

/// A side of the partition, with the write that was made there.
struct Side<'a> {
    write: &'a RequestRecord,
    replicas: Vec<NodeId>,
}

/// Returns the two sides in the order of their writes, if the run has no other fault or request.
fn sides(world: &dyn World) -> Option<[Side<'_>; 2]> {
    let script = world.scenario().script.iter();
    let faults = script.filter(|action| action.is_failure()).count();
    first_sides(world).filter(|_| faults == 1 && issued_requests(world).count() == 2)
}

/// Returns the two sides, if the run begins with a partition and a write on each side of it.
fn first_sides(world: &dyn World) -> Option<[Side<'_>; 2]> {
    let scenario = world.scenario();
    let mut script = scenario.script.iter();
    let partition = script
        .find(|action| action.is_failure())
        .filter(|action| action.fault.name == names::PARTITION)?;
    let requests = sorted_by_key(issued_requests(world).collect(), |request| request.at.0);
    let [first, second, ..] = requests[..] else {
        return None;
    };
    let side = |write: &'_ RequestRecord| {
        let mut groups = partition.args.groups("groups").iter();
        let group = groups.find(|group| group.contains(&write.op.client))?;
        let replicas = group
            .iter()
            .filter(|node| !scenario.membership.is_client(**node));
        Some(Vec::from_iter(replicas.copied())).filter(|nodes| !nodes.is_empty() && !write.op.read)
    };
    let first_replicas = side(first)?;
    let second_replicas = side(second)?;
    let is_plain = partition.until.is_none()
        && partition.at <= first.at
        && first.op.key == second.op.key
        && first_replicas != second_replicas
        && first_replicas.len() + second_replicas.len() == usize::from(scenario.servers())
        && scenario.settings.name(settings::MODE.name) == Some("quorum");
    let both = [(first, first_replicas), (second, second_replicas)];
    is_plain.then(|| both.map(|(write, replicas)| Side { write, replicas }))
}

fn write(StepContext { world, .. }: StepContext<'_>, index: usize) -> Option<AccountStep> {
    let Side { write, replicas } = &sides(world)?[index];
    let fields = Fields::new(&world.scenario().membership)
        .node("who", write.op.client)
        .nodes("others", replicas);
    let template = match index {
        0 => text!("{Who} writes a value, which reaches only {others}."),
        _ => text!("{Who} knows nothing of that, and writes another value to {others}."),
    };
    Some(AccountStep::naming(write.at, say(template, &fields)))
}

/// Builds the conclusion, which depends on how many sides confirmed their write.
fn ending(world: &dyn World) -> Option<AccountStep> {
    let two_sides = sides(world)?;
    let replica_count = usize::from(world.scenario().servers());
    let is_confirmed = |side: &Side<'_>| side.write.response.is_some();
    let sentence = match Vec::from_iter(two_sides.iter().filter(|side| is_confirmed(side)))[..] {
        [_, _] => t!(
            "Split brain: both sides confirm their write, and neither knows of the other's value."
        ),
        [side] if 2 * side.replicas.len() > replica_count => t!(
            "Only the side with a majority confirms its write. The other write fails, so there is no split brain."
        ),
        [] => t!("Neither side has a write quorum, so both writes fail."),
        _ => return None,
    };
    let [first, second] = two_sides.map(|side| side.write.end());
    Some(AccountStep::new(first?.max(second?), sentence))
}

/// Builds the conclusion of a run that has gone on after its split brain. Returns `None` if a
/// property is violated, since that matters more.
fn still_split(world: &dyn World) -> Option<AccountStep> {
    let both = first_sides(world)?;
    let script = &world.scenario().script;
    let regroups = |name: &&str| matches!(*name, names::PARTITION | names::HEAL);
    let changes = script.iter().map(|action| action.fault.name);
    let is_split = changes.filter(regroups).count() == 1
        && both.iter().all(|side| side.write.response.is_some())
        && issued_requests(world).all(|request| request.response.is_some())
        && world.properties().iter().all(PropertyStatus::holds);
    let ends = issued_requests(world).filter_map(RequestRecord::end);
    let last = ends.chain(script.iter().map(|action| action.at)).max()?;
    let sentence = t!(
        "Every request gets a response, but the split brain remains: neither side knows of the other's write."
    );
    is_split.then(|| AccountStep::new(last.min(world.now()), sentence))
}
