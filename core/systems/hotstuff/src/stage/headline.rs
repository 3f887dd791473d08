//! Builds the headline above the stage: the view, the number of committed blocks, the quorum, and
//! the cause of a stall.

use super::Run;
use crate::Node;
use crate::replica::Replica;
use quorumscope_engine::analysis::voters::no_quorum;
use quorumscope_engine::check::condition::NodeCondition;
use quorumscope_engine::drawing::stage::{Headline, HeadlineMetric, Text};
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::shared::stage::{Connectivity, followed};
use quorumscope_engine::t;

pub(super) fn headline(run: &Run<'_>) -> Headline {
    let is_followed = followed(run.world);
    let all = run.nodes.iter().filter_map(Node::replica);
    let replicas = || all.clone().filter(|replica| is_followed(replica.id()));
    let rank = |replica: &&Replica| (run.world.node_status(replica.id()).up, replica.view);
    let Some(most_advanced) = replicas().max_by_key(rank) else {
        return run.world.default_headline();
    };
    let quorums = most_advanced.context.quorums;
    let settings = most_advanced.context.settings;
    let title = match (settings.is_chained, settings.phases) {
        (true, 3) => t!("Chained HotStuff"),
        (true, _) => t!("Chained HotStuff, two phases"),
        (false, 3) => t!("Basic HotStuff"),
        (false, _) => t!("Basic HotStuff, two phases"),
    };
    let committed = replicas().map(Replica::executed).max().unwrap_or(0);
    let needed = quorums.quorum;
    let all = quorums.n;
    Headline {
        title: Text::from(title).or("HotStuff"),
        figures: vec![
            HeadlineMetric::new(t!("view"), most_advanced.view.to_string()),
            HeadlineMetric::new(t!("committed"), committed.to_string()),
            HeadlineMetric::new(t!("quorum"), t!("{needed} of {all}", needed, all)),
        ],
        alert: no_quorum(run.world, needed as usize)
            .or_else(|| stall(run, most_advanced).map(|full| Text::from(full).or(t!("Stalled")))),
    }
}

/// Returns why a waiting client is not served although a quorum exists, if a leader is the cause.
/// `foremost` is the correct replica in the highest view.
fn stall(run: &Run<'_>, foremost: &Replica) -> Option<String> {
    let world = run.world;
    let membership = run.membership();
    let replicas = Vec::from_iter((0..membership.servers()).map(NodeId));
    let needed = foremost.context.quorums.quorum as usize;
    let mut clients = (membership.servers()..membership.total()).map(NodeId);
    if !clients.any(|client| world.summary(client).phase != "idle") {
        return None;
    }
    let answers = |node| NodeCondition::of(world, node).takes_part();
    let leader = foremost.leader();
    let pacemaker = &foremost.pacemaker;
    let name = membership.short(leader);
    if !foremost.is_busy() {
        None
    } else if pacemaker.failures > 0 && foremost.lacks_consecutive_views(&answers) {
        Some(t!("There are too few working leaders in a row").into())
    } else if !world.node_status(leader).up {
        Some(t!("Leader {name} has crashed", name))
    } else if !answers(leader) {
        Some(t!("Leader {name} is silent", name))
    } else if Connectivity::of(world).reach(leader, &replicas) < needed {
        Some(t!("Leader {name} cannot reach a quorum", name))
    } else {
        None
    }
}

impl Replica {
    /// Returns whether the rotation never has enough consecutive views for a commit, if only the
    /// replicas for which `works` is true can lead.
    pub(crate) fn lacks_consecutive_views(&self, works: &dyn Fn(NodeId) -> bool) -> bool {
        let settings = self.context.settings;
        let n = self.context.quorums.n;
        let leaders_needed = settings
            .views_to_commit()
            .div_ceil(settings.views_per_leader);
        let works_from =
            |first| (first..first + leaders_needed).all(|turn| works(NodeId((turn % n) as u16)));
        !(0..n).any(works_from)
    }
}
