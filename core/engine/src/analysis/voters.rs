//! The count of voters: which of them answer, and whether they are a quorum.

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

/// The voters of a run, and whether each of them answers.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct VoterRoll {
    /// The voters, in ascending order.
    pub members: Vec<(NodeId, Presence)>,
    /// The size of a quorum.
    pub needed: usize,
}

/// Whether a voter answers, and if not, why.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Presence {
    /// It is correct, up and connected.
    Correct,
    /// It is Byzantine, and is not counted.
    Traitor,
    /// It has crashed.
    Down,
    /// It is silenced, paused or cut off, or all its messages are corrupted.
    Unreachable,
}

impl VoterRoll {
    /// How many voters have this presence.
    #[must_use]
    pub fn count(&self, presence: Presence) -> usize {
        self.members
            .iter()
            .filter(|member| member.1 == presence)
            .count()
    }

    /// Whether too few correct voters answer.
    #[must_use]
    pub fn is_short(&self) -> bool {
        self.answering() < self.needed
    }

    /// How many correct voters answer.
    #[must_use]
    pub fn answering(&self) -> usize {
        self.count(Presence::Correct)
    }

    /// How many votes are available in the run of which this is the present roll. Unlike a
    /// guarantee, that counts the traitors that are not silent.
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

/// How many servers are tried as the one that collects the votes.
const MAX_COLLECTORS: usize = 16;

/// The voters as the node that collects their votes sees them. No Byzantine one counts.
#[must_use]
pub fn roll(world: &dyn World, collector: NodeId, group: &Electorate) -> VoterRoll {
    let network = Connectivity::of(world);
    let garbled = garbled_senders(world);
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

/// The nodes all of whose messages arrive corrupted, so that none of their votes counts.
fn garbled_senders(world: &dyn World) -> Vec<NodeId> {
    let lasting = world.ongoing_faults().into_iter();
    let total = lasting.map(|(_, action)| action).filter(|action| {
        let args = &action.args;
        action.delivers_corruption(world.scenario().spec)
            && args.name("direction") != Some("receive")
            && args.number("per_mille").is_none_or(|share| share >= 1000)
            && args.node("peer").is_none()
            && args.names("kinds").is_empty()
    });
    total
        .filter_map(|action| action.args.node("node"))
        .collect()
}

/// The rolls of the collectors. Of too many, those come first that no earlier one has reached.
fn rolls(
    world: &dyn World,
    mut untried: Vec<NodeId>,
    group: &Electorate,
) -> impl Iterator<Item = VoterRoll> {
    let network = Connectivity::of(world);
    let mut unreached = untried.clone();
    unreached.retain(|it| untried.len() > MAX_COLLECTORS && network.connected(*it, *it));
    (0..untried.len().min(MAX_COLLECTORS)).map(move |_| {
        let collector = unreached.pop().unwrap_or_else(|| untried.remove(0));
        unreached.retain(|it| !network.connected(collector, *it));
        roll(world, collector, group)
    })
}

/// The roll with the most correct voters that work for `asker`, or for anybody, can count on. Of
/// several electorates, it is that of the one with the fewest voters to spare.
#[must_use]
pub fn best_roll(
    world: &dyn World,
    groups: Vec<Electorate>,
    asker: Option<NodeId>,
    asker_collects: bool,
) -> Option<VoterRoll> {
    best_roll_by(world, groups, asker, asker_collects, &VoterRoll::answering)
}

/// [`best_roll`], by another count of a roll's voters, such as [`Roll::votes`].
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
        if asker_collects && asker.is_some() || collectors.is_empty() {
            collectors = vec![asker.unwrap_or_default()];
        }
        rolls(world, collectors, &group).max_by_key(count)
    };
    let rolls = groups.into_iter().filter_map(best);
    rolls.min_by_key(|roll| count(roll) as i64 - roll.needed as i64)
}

/// Whether a node is a client that reaches no server. That says nothing about their quorum.
#[must_use]
pub fn is_lone_client(world: &dyn World, node: NodeId) -> bool {
    let scenario = world.scenario();
    let network = Connectivity::of(world);
    let is_struck = || {
        let mut lasting = world.ongoing_faults().into_iter();
        !world.node_status(node).up
            || lasting.any(|(_, action)| action.is_failure() && action.subjects().contains(&node))
    };
    scenario.membership.is_client(node)
        && (0..scenario.servers()).all(|server| !network.connected(node, NodeId(server)))
        && is_struck()
}

/// Whether no member can collect a quorum, even with the votes of traitors.
#[must_use]
pub fn lacks_quorum(world: &dyn World, members: &[NodeId], needed: usize) -> bool {
    let mut voting = members.to_vec();
    voting.retain(|it| NodeCondition::of(world, *it).takes_part());
    rolls(world, voting.clone(), &(voting, needed)).all(|roll| roll.votes(world) < needed)
}

/// Whether servers that vote are still completing a request: a response is on its way, or, given a
/// quorum, any other message of the normal case that follows the request.
#[must_use]
pub(crate) fn is_advancing(world: &dyn World) -> bool {
    let scenario = world.scenario();
    let (Some(quorums), [_, later @ ..]) = (scenario.quorums(), scenario.spec.normal_path) else {
        return false;
    };
    let servers = Vec::from_iter((0..scenario.servers()).map(NodeId));
    let has_quorum = !lacks_quorum(world, &servers, quorums.quorum as usize);
    let kinds = scenario.spec.mask_of(later);
    let mut found = false;
    world.in_flight(&mut |it| {
        found = found
            || kinds >> it.transit.kind & 1 == 1
                && it.lost.is_none()
                && it.arrives_at < Time::NEVER
                && (has_quorum || scenario.membership.is_client(it.transit.to))
                && [it.transit.from, it.transit.to]
                    .iter()
                    .all(|it| NodeCondition::of(world, *it).is_correct());
    });
    found && scenario.clients() > 0
}

/// The headline's alert if all servers vote, and they [lack a quorum](lacks_quorum).
#[must_use]
pub fn no_quorum(world: &dyn World, needed: usize) -> Option<Text> {
    let servers = Vec::from_iter((0..world.scenario().servers()).map(NodeId));
    lacks_quorum(world, &servers, needed).then(|| shortage(world, vec![(servers, needed)], None))?
}

/// The headline's alert for a run that has stalled without a quorum. Like a reason, it counts the
/// voters for the node that waits: the `collector` of votes, or else the first client that waits.
#[must_use]
pub fn shortage(
    world: &dyn World,
    groups: Vec<Electorate>,
    collector: Option<NodeId>,
) -> Option<Text> {
    let asker = collector.or_else(|| {
        waiting_clients(world)
            .into_iter()
            .find(|it| !is_lone_client(world, *it))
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
    let lies = |it: &(NodeId, Presence)| {
        it.1 == Presence::Traitor && NodeCondition::of(world, it.0).takes_part()
    };
    let full = if roll.members.iter().any(lies) {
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
