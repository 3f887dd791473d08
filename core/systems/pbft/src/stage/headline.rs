//! Builds the headline above the stage.
//!
//! The headline shows the current view, the last executed sequence number and the quorum size. If
//! clients are waiting in vain, it adds an alert that names the cause, such as a crashed primary or
//! an unfinished view change.

use super::Run;
use crate::Pbft;
use crate::replica::{Replica, primary};
use quorumscope_engine::analysis::voters::no_quorum;
use quorumscope_engine::check::condition::NodeCondition;
use quorumscope_engine::drawing::stage::{Headline, HeadlineMetric, Text, Tone};
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::shared::stage::{Connectivity, followed};
use quorumscope_engine::t;

/// Returns the headline for the present instant of the run.
pub(super) fn headline(run: &Run<'_>) -> Headline {
    let is_followed = followed(run.world);
    let mut replicas = Vec::new();
    let mut view = 0;
    let mut executed = 0;
    for node in run.nodes {
        if let Pbft::Replica(replica) = node {
            if is_followed(replica.context.id()) {
                view = view.max(last_entered(replica));
                executed = executed.max(replica.last_executed);
            }
            replicas.push(&**replica);
        }
    }
    let Some(any_replica) = replicas.first() else {
        return run.world.default_headline();
    };
    let quorums = any_replica.context.quorums;
    let settings = any_replica.context.settings;
    // Count the replicas that are leaving the view, and find the lowest view that they ask for.
    let mut leaving = 0;
    let mut staying = 0;
    let mut next_view = u32::MAX;
    for replica in replicas
        .iter()
        .filter(|replica| is_followed(replica.context.id()))
    {
        if !replica.active && replica.view > view {
            leaving += 1;
            next_view = next_view.min(replica.view);
        } else {
            staying += 1;
        }
    }
    // Show a view change only once fewer than a quorum, or only traitors, remain in the view.
    let next_view =
        (staying == 0 || leaving > quorums.n.saturating_sub(quorums.quorum)).then_some(next_view);
    let view_text = match next_view {
        Some(next_view) => Text::from(format!("{view} → {next_view}")).toned(Tone::Warn),
        None => view.to_string().into(),
    };
    let without = |phase: &str| t!("pBFT without {phase}", phase);
    let title = match (settings.without_pre_prepare, settings.without_commit) {
        (true, _) => without("PRE-PREPARE"),
        (_, true) => without("COMMIT"),
        _ => t(run.world.scenario().spec.title).into(),
    };
    let needed = quorums.quorum;
    let replica_count = quorums.n;
    Headline {
        title: Text::from(title).or("pBFT"),
        figures: vec![
            HeadlineMetric::new(t!("view"), view_text),
            HeadlineMetric::new(t!("executed"), executed.to_string()),
            HeadlineMetric::new(
                t!("quorum"),
                t!("{needed} of {all}", needed, all = replica_count),
            ),
        ],
        alert: stall(
            run,
            replicas[primary(view, replica_count).index()],
            next_view,
        ),
    }
}

/// Returns the last view that a replica has entered, ignoring a view change in progress.
fn last_entered(replica: &Replica) -> u32 {
    if replica.active {
        replica.view
    } else {
        replica
            .new_view
            .as_ref()
            .map_or(0, |signed| signed.body().view)
    }
}

/// Returns why requests are stalled in this primary's view, or `None` if they are not or the cause
/// is unknown. `next` is the target of a view change in progress.
fn stall(run: &Run<'_>, primary: &Replica, next: Option<u32>) -> Option<Text> {
    let world = run.world;
    let membership = run.membership();
    let id = primary.context.id();
    let replicas: Vec<NodeId> = (0..membership.servers()).map(NodeId).collect();
    let needed = primary.context.quorums.quorum as usize;
    if let Some(alert) = no_quorum(world, needed) {
        return Some(alert);
    }
    // Count the clients that are waiting, and those among them that have already timed out.
    let mut waiting = 0;
    let mut retrying = 0;
    for client in membership.servers()..membership.total() {
        let phase = world.summary(NodeId(client)).phase;
        waiting += u32::from(phase != "idle");
        retrying += u32::from(phase == "retrying");
    }
    let name = membership.short(id);
    let correct = || {
        let statuses = replicas.iter().map(|node| world.node_status(*node));
        statuses.filter(NodeCondition::runs_program).count()
    };
    let reason = if waiting == 0 {
        return None;
    } else if next.is_some() && (world.ended() || correct() < needed) {
        t!("The view change has not ended").into()
    } else if next.is_some() {
        t!("Requests wait until the view change ends").into()
    } else if !world.node_status(id).up {
        t!("Primary {name} has crashed", name)
    } else if Connectivity::of(world).reach(id, &replicas) < needed {
        t!("Primary {name} cannot reach a quorum", name)
    // The remaining causes are blamed only once every waiting client has timed out.
    } else if retrying < waiting {
        return None;
    } else if primary.last_executed >= primary.log.high_watermark() {
        t!("The log is full, because no checkpoint is stable").into()
    } else if !world.node_status(id).honest {
        t!("Primary {name} is Byzantine", name)
    } else {
        return None;
    };
    Some(Text::from(reason).or(t!("Stalled")))
}
