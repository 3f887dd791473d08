//! Counts the voters that currently answer, and determines whether they make a quorum.
//!
//! Whether a voter answers depends on who asks, since the network may be partitioned. A
//! [`VoterRoll`] therefore lists the voters as seen by one *collector*, the node that gathers their
//! votes. To judge a whole run, this module tries several collectors and takes the best roll.

use super::requests::waiting_clients;
use crate::base::time::Time;
use crate::check::condition::NodeCondition;
use crate::drawing::stage::Text;
use crate::model::protocol::NodeId;
use crate::shared::stage::Connectivity;
use crate::t;
use crate::world::World;

/// A group of voters, and the size of its quorum.
pub type Electorate = (Vec<NodeId>, usize);

/// A group of voters, and whether each of them answers.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct VoterRoll {
    /// Each voter and its presence, in ascending order of node ID.
    pub members: Vec<(NodeId, Presence)>,
    /// The size of a quorum.
    pub needed: usize,
}

/// Whether a voter answers, and if not, why.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Presence {
    /// The voter is correct, up and connected.
    Correct,
    /// The voter is Byzantine, and is not counted.
    Traitor,
    /// The voter has crashed.
    Down,
    /// The voter is silenced, paused or cut off, or all its messages are corrupted.
    Unreachable,
}

impl VoterRoll {
    /// Returns how many voters have the given presence.
    #[must_use]
    pub fn count(&self, presence: Presence) -> usize {
        self.members
            .iter()
            .filter(|member| member.1 == presence)
            .count()
    }

    /// Returns whether too few correct voters answer to make a quorum.
    #[must_use]
    pub fn is_short(&self) -> bool {
        self.answering() < self.needed
    }

    /// Returns how many correct voters answer.
    #[must_use]
    pub fn answering(&self) -> usize {
        self.count(Presence::Correct)
    }

    /// Returns how many votes are available. The roll must describe the present instant of `world`.
    ///
    /// Unlike the count behind a guarantee, this count includes traitors that are not silent.
    #[must_use]
    pub fn votes(&self, world: &dyn World) -> usize {
        let traitors = self
            .members
            .iter()
            .filter(|(_, presence)| *presence == Presence::Traitor);
        self.answering()
            + traitors
                .filter(|(node, _)| NodeCondition::of(world, *node).takes_part())
                .count()
    }
}

/// The maximum number of servers to try as the collector of votes.
const MAX_COLLECTORS: usize = 16;

/// Returns the roll of `group` as `collector` sees it. No Byzantine voter counts as answering.
#[must_use]
pub fn roll(world: &dyn World, collector: NodeId, group: &Electorate) -> VoterRoll {
    let network = Connectivity::of(world);
    let garbled = garbled_senders(world);
    // The collector's own vote needs no message, so corruption cannot affect it.
    let is_understood = |node: NodeId| {
        node == collector || !garbled.contains(&node) && !garbled.contains(&collector)
    };
    let presence = |node: NodeId| match world.node_status(node) {
        status if !status.up => Presence::Down,
        _ if !network.connected(collector, node) || !is_understood(node) => Presence::Unreachable,
        status if !status.honest => Presence::Traitor,
        _ => Presence::Correct,
    };
    VoterRoll {
        members: group
            .0
            .iter()
            .map(|node| (*node, presence(*node)))
            .collect(),
        needed: group.1,
    }
}

/// Returns the nodes whose every message arrives corrupted, so that none of their votes counts.
fn garbled_senders(world: &dyn World) -> Vec<NodeId> {
    let ongoing = world.ongoing_faults().into_iter();
    // Keep the faults that corrupt all outgoing messages, whatever their recipient and kind.
    let full_corruptions = ongoing.map(|(_, action)| action).filter(|action| {
        let args = &action.args;
        action.delivers_corruption(world.scenario().spec)
            && args.name("direction") != Some("receive")
            && args.number("per_mille").is_none_or(|share| share >= 1000)
            && args.node("peer").is_none()
            && args.names("kinds").is_empty()
    });
    full_corruptions
        .filter_map(|action| action.args.node("node"))
        .collect()
}

/// Returns the roll of each collector in `untried`, up to [`MAX_COLLECTORS`].
///
/// If there are too many to try, collectors that no earlier collector could reach come first.
fn rolls(
    world: &dyn World,
    mut untried: Vec<NodeId>,
    group: &Electorate,
) -> impl Iterator<Item = VoterRoll> {
    let network = Connectivity::of(world);
    let mut unreached = untried.clone();
    // If every collector can be tried, `unreached` is left empty, and the collectors are taken in
    // order.
    unreached.retain(|node| untried.len() > MAX_COLLECTORS && network.connected(*node, *node));
    (0..untried.len().min(MAX_COLLECTORS)).map(move |_| {
        let collector = unreached.pop().unwrap_or_else(|| untried.remove(0));
        unreached.retain(|node| !network.connected(collector, *node));
        roll(world, collector, group)
    })
}

/// Returns the roll with the most correct voters that a request from `asker` can rely on, or a
/// request from any node if `asker` is `None`.
///
/// The collector is `asker` itself if `asker_collects` is set, and otherwise a voter that `asker`
/// can reach. With several electorates, the result is the roll of the electorate that has the
/// fewest voters to spare.
#[must_use]
pub fn best_roll(
    world: &dyn World,
    groups: Vec<Electorate>,
    asker: Option<NodeId>,
    asker_collects: bool,
) -> Option<VoterRoll> {
    best_roll_by(world, groups, asker, asker_collects, &VoterRoll::answering)
}

/// Works like [`best_roll`], but ranks the rolls by `count`, such as [`VoterRoll::votes`].
#[must_use]
pub fn best_roll_by(
    world: &dyn World,
    groups: Vec<Electorate>,
    asker: Option<NodeId>,
    asker_collects: bool,
    count: &dyn Fn(&VoterRoll) -> usize,
) -> Option<VoterRoll> {
    let network = Connectivity::of(world);
    let best = |group: Electorate| {
        let mut collectors = group.0.clone();
        collectors.retain(|node| network.connected(asker.unwrap_or(*node), *node));
        // The asker is also the collector when it can reach no voter. Node 0 stands in if there is
        // no asker.
        if asker_collects && asker.is_some() || collectors.is_empty() {
            collectors = vec![asker.unwrap_or_default()];
        }
        rolls(world, collectors, &group).max_by_key(count)
    };
    let rolls = groups.into_iter().filter_map(best);
    // Return the roll with the fewest votes to spare.
    rolls.min_by_key(|roll| count(roll) as i64 - roll.needed as i64)
}

/// Returns whether `node` is a client that a fault has cut off from every server. Such a client's
/// view says nothing about whether the servers have a quorum.
#[must_use]
pub fn is_lone_client(world: &dyn World, node: NodeId) -> bool {
    let scenario = world.scenario();
    let network = Connectivity::of(world);
    let is_struck = || {
        let mut ongoing = world.ongoing_faults().into_iter();
        !world.node_status(node).up
            || ongoing.any(|(_, action)| action.is_failure() && action.subjects().contains(&node))
    };
    scenario.membership.is_client(node)
        && (0..scenario.servers()).all(|server| !network.connected(node, NodeId(server)))
        && is_struck()
}

/// Returns whether no member can collect a quorum, even with the votes of traitors.
#[must_use]
pub fn lacks_quorum(world: &dyn World, members: &[NodeId], needed: usize) -> bool {
    let mut voting = members.to_vec();
    voting.retain(|node| NodeCondition::of(world, *node).takes_part());
    rolls(world, voting.clone(), &(voting, needed)).all(|roll| roll.votes(world) < needed)
}

/// Returns whether the voting servers are still completing a request.
///
/// This is the case while a response is on its way to a client. If the servers have a quorum, any
/// other normal-case message that follows the request counts too.
#[must_use]
pub(crate) fn is_advancing(world: &dyn World) -> bool {
    let scenario = world.scenario();
    let (Some(quorums), [_, kinds_after_request @ ..]) =
        (scenario.quorums(), scenario.spec.normal_path)
    else {
        return false;
    };
    let servers = Vec::from_iter((0..scenario.servers()).map(NodeId));
    let has_quorum = !lacks_quorum(world, &servers, quorums.quorum as usize);
    let kind_mask = scenario.spec.mask_of(kinds_after_request);
    let mut has_progress = false;
    // Look for a message of such a kind that will arrive, and whose two ends are correct.
    world.in_flight(&mut |flight| {
        has_progress = has_progress
            || kind_mask >> flight.transit.kind & 1 == 1
                && flight.lost.is_none()
                && flight.arrives_at < Time::NEVER
                && (has_quorum || scenario.membership.is_client(flight.transit.to))
                && [flight.transit.from, flight.transit.to]
                    .iter()
                    .all(|node| NodeCondition::of(world, *node).is_correct());
    });
    has_progress && scenario.clients() > 0
}

/// Returns the headline's alert for a system in which all servers vote, if they [lack a
/// quorum](lacks_quorum).
#[must_use]
pub fn no_quorum(world: &dyn World, needed: usize) -> Option<Text> {
    let servers = Vec::from_iter((0..world.scenario().servers()).map(NodeId));
    lacks_quorum(world, &servers, needed).then(|| shortage(world, vec![(servers, needed)], None))?
}

/// Returns the headline's alert for a run that has stalled without a quorum.
///
/// Like the reason given for an outcome, the alert counts the voters from the viewpoint of the
/// waiting node. That node is the `collector` of votes, or else the first waiting client.
#[must_use]
pub fn shortage(
    world: &dyn World,
    groups: Vec<Electorate>,
    collector: Option<NodeId>,
) -> Option<Text> {
    let asker = collector.or_else(|| {
        waiting_clients(world)
            .into_iter()
            .find(|client| !is_lone_client(world, *client))
    });
    let roll = best_roll(world, groups, asker, collector.is_some()).filter(VoterRoll::is_short)?;
    let count = roll.answering();
    let n = roll.members.len();
    let needed = roll.needed;
    let many = world
        .scenario()
        .membership
        .role(roll.members.first()?.0)
        .nouns();
    let is_active_traitor = |member: &(NodeId, Presence)| {
        member.1 == Presence::Traitor && NodeCondition::of(world, member.0).takes_part()
    };
    // An active traitor answers but is not counted, which needs a different sentence.
    let full = if roll.members.iter().any(is_active_traitor) {
        t!(
            "Only {count} of {n} {many} {count:is|are} correct and reachable, but a quorum needs {needed}",
            count,
            n,
            many,
            needed
        )
    } else {
        t!(
            "Only {count} of {n} {many} {count:answers|answer}, but a quorum needs {needed}",
            count,
            n,
            many,
            needed
        )
    };
    Some(Text::from(full).or(t!("Stalled: no quorum")))
}
