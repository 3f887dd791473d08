//! Collects the notable events of a run as it proceeds, for the summary's timeline.
//!
//! A run can have millions of events, so they are filtered as they occur. A [`Moment`] is an event
//! worth telling, such as a script action, a change of leader or a suspicion. Consecutive equal
//! claims by several nodes are merged into one moment.

use quorumscope_engine::analysis::space_time::MessageArrow;
use quorumscope_engine::base::time::Time;
use quorumscope_engine::fault::Sending;
use quorumscope_engine::model::protocol::{Claim, Label, NodeId, Rule};
use quorumscope_engine::registry;
use quorumscope_engine::trace::{Event, EventId, EventKind};
use quorumscope_engine::world::World;
use quorumscope_explain::account::is_lie_of;
use quorumscope_systems::FrontEndFields;
use std::collections::BTreeSet;

/// The maximum number of events stored per `Rank`; further ones are only counted. Script actions
/// are always stored.
const MAX_STORED: usize = 100;

/// The kinds of entry in a timeline, the most important first.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Rank {
    End,
    Violation,
    Note,
    Action,
    /// A change of leader, a suspicion or a decision.
    Reaction,
    Detail,
}

impl Rank {
    pub(super) const COUNT: usize = Self::Detail as usize + 1;

    /// How many entries of this rank an abridged timeline takes at a time.
    pub(super) const fn share(self) -> usize {
        match self {
            Self::Action | Self::Note => 3,
            Self::Reaction => 2,
            Self::End | Self::Violation | Self::Detail => 1,
        }
    }
}

/// A notable event. A request is given by its client and number.
pub(super) enum Moment {
    /// The script action at an index began, and issued this request if any.
    Began(usize, Option<(NodeId, u32)>),
    /// The script action at an index ended.
    Ended(usize),
    /// The lie that the script action at an index had planned was told in this message.
    Lied(usize, Sending),
    /// A node became the leader in a round, or is the leader from the start.
    Leads(NodeId, Option<u32>),
    /// Several nodes reported the same `Claim` in succession. The time is that of the last report.
    Claimed(Vec<NodeId>, Claim, Time),
    /// A script action made a node reach the stage that the `Claim` names.
    Scripted(NodeId, Claim),
    /// A node applied a rule that its system declares notable.
    Applied(NodeId, &'static Rule, Label),
    /// A machine crashed at random (`false`), or was repaired.
    Machine(NodeId, bool),
    /// The first response of the run (`true`), or the first after a change of leader.
    Response((NodeId, u32), bool),
}

impl Moment {
    pub(super) const fn rank(&self) -> Rank {
        match self {
            Self::Began(..) | Self::Ended(_) | Self::Lied(..) | Self::Scripted(..) => Rank::Action,
            Self::Leads(_, Some(_)) | Self::Claimed(..) | Self::Applied(..) => Rank::Reaction,
            Self::Leads(_, None) | Self::Machine(..) | Self::Response(..) => Rank::Detail,
        }
    }
}

/// The notable events of a run so far.
#[derive(Default)]
pub(super) struct Moments {
    pub(super) stored: Vec<(Time, Moment)>,
    /// The number of moments by rank, stored or not.
    counts: [usize; Rank::COUNT],
    /// The event of the latest script action, and its place in `stored`.
    action: Option<(EventId, usize)>,
    /// The latest leader, unless it may have lost that role since.
    leader: Option<NodeId>,
    /// The script actions whose lies have not been told yet, by index.
    planned_lies: Vec<usize>,
    /// The current suspicions, as pairs of the suspecting and the suspected node.
    suspicions: BTreeSet<(NodeId, NodeId)>,
    /// Whether any request has been answered. `new_leader` says whether the leader has changed
    /// since the last notable response.
    answered: bool,
    new_leader: bool,
    /// The latest request issued by the script. The entry for its action already reports the
    /// response.
    told_request: Option<(NodeId, u32)>,
}

impl Moments {
    /// Reads the next events of a run, or its initial state if there were none yet.
    pub(super) fn read(&mut self, world: &dyn World, events: &[Event]) {
        if world.events() == 0 && self.leader.is_none() {
            let membership = &world.scenario().membership;
            let mut servers = (0..membership.servers()).map(NodeId);
            self.leader = servers.find(|node| world.summary(*node).leads);
            // Omit the initial leader if it is the only node of its role.
            if let Some(node) = self
                .leader
                .filter(|node| membership.count(membership.role_index(*node)) > 1)
            {
                self.add(Time::ZERO, Moment::Leads(node, None));
            }
        }
        for event in events {
            if let Some(moment) = self.notable(world, event) {
                self.add(event.at, moment);
            }
            self.follow_lies(world, event);
        }
    }

    /// Records a planned lie at the time when it was sent. The trace marks a message as false only
    /// at the event that ends its transit.
    fn follow_lies(&mut self, world: &dyn World, event: &Event) {
        let script = &world.scenario().script;
        if let EventKind::ActionStarted(index) = event.kind
            && script[index as usize].liar().is_some()
        {
            self.planned_lies.push(index as usize);
        }
        let Some(arrow) = MessageArrow::of(event) else {
            return;
        };
        let mut planned = self.planned_lies.iter();
        if let Some(position) = planned.position(|index| is_lie_of(&script[*index], &arrow, world))
        {
            let sending = Sending {
                from: arrow.transit.from,
                kind: arrow.transit.kind,
                label: arrow.transit.label,
            };
            let index = self.planned_lies.remove(position);
            self.add(arrow.transit.sent, Moment::Lied(index, sending));
        }
    }

    /// Returns the number of moments that were counted but not stored.
    pub(super) fn omitted(&self) -> usize {
        self.counts.iter().sum::<usize>() - self.stored.len()
    }

    fn add(&mut self, at: Time, moment: Moment) {
        let count = &mut self.counts[moment.rank() as usize];
        *count += 1;
        if *count <= MAX_STORED || moment.rank() == Rank::Action {
            self.stored.push((at, moment));
        }
    }

    /// Converts an event to a `Moment`; `None` if it is routine or is merged into an earlier
    /// `Moment`.
    fn notable(&mut self, world: &dyn World, event: &Event) -> Option<Moment> {
        match &event.kind {
            EventKind::ActionStarted(index) => {
                // Without clients, rounds are steps of one algorithm rather than a leader's terms
                // of office.
                let has_terms = world
                    .scenario()
                    .spec
                    .roles
                    .iter()
                    .any(|role| role.issues_requests);
                if has_terms && event.at > Time::ZERO {
                    self.leader = None;
                }
                self.action = Some((event.id, self.stored.len()));
                Some(Moment::Began(*index as usize, None))
            }
            EventKind::ActionEnded(index) => Some(Moment::Ended(*index as usize)),
            // A request that the latest script action caused is attached to that action's moment.
            EventKind::Requested { number } => {
                let (_, place) = self.action.filter(|(id, _)| *id == event.cause)?;
                if let (_, Moment::Began(_, request)) = &mut self.stored[place] {
                    request.get_or_insert((event.node, *number));
                    // The action's timeline entry already shows the response.
                    self.told_request = Some((event.node, *number));
                }
                None
            }
            EventKind::RandomCrash => {
                self.leader.take_if(|leader| *leader == event.node);
                Some(Moment::Machine(event.node, false))
            }
            EventKind::Repaired => Some(Moment::Machine(event.node, true)),
            EventKind::RuleApplied(rule, label)
                if registry::system(world.scenario().spec.name)
                    .timeline()
                    .rules
                    .contains(&rule.name) =>
            {
                Some(Moment::Applied(event.node, rule, *label))
            }
            EventKind::Claimed(claim) => self.claimed(world, event, claim),
            _ => None,
        }
    }

    /// Converts a node's claim to a moment. Returns `None` if the claim is routine or is merged
    /// into an earlier moment.
    fn claimed(&mut self, world: &dyn World, event: &Event, claim: &Claim) -> Option<Moment> {
        let claimant = event.node;
        let is_notable = match *claim {
            Claim::Entered { round, leader }
                if leader == Some(claimant) && leader != self.leader =>
            {
                (self.leader, self.new_leader) = (leader, true);
                return Some(Moment::Leads(claimant, Some(round)));
            }
            Claim::Answered { op, .. } if !self.answered || self.new_leader => {
                let is_first_response = !self.answered;
                (self.answered, self.new_leader) = (true, false);
                let request = (op.client, op.number);
                return (self.told_request != Some(request))
                    .then_some(Moment::Response(request, is_first_response));
            }
            // A suspicion is notable only when it begins or ends, which is when the set changes.
            Claim::Suspects { node, on: true } => self.suspicions.insert((claimant, node)),
            Claim::Suspects { node, on: false } => self.suspicions.remove(&(claimant, node)),
            // Without clients, the nodes' decisions are the outcome of a run.
            Claim::Reached { stage, .. } => {
                let spec = world.scenario().spec;
                // If a script action caused this stage, the claim replaces the action's moment.
                if registry::system(spec.name)
                    .timeline()
                    .scripted_stages
                    .contains(&stage)
                {
                    let (_, position) = self.action.filter(|(id, _)| *id == event.cause)?;
                    self.stored[position].1 = Moment::Scripted(claimant, claim.clone());
                    return None;
                }
                let is_final = spec.stages.get(usize::from(stage))?.is_final;
                registry::system(spec.name)
                    .timeline()
                    .stages
                    .contains(&stage)
                    || is_final && !spec.roles.iter().any(|role| role.issues_requests)
            }
            _ => false,
        };
        // Merge the claim into the previous moment if other nodes have just made the same claim.
        if is_notable
            && let Some((_, Moment::Claimed(claimants, last_claim, last_report_at))) =
                self.stored.last_mut()
            && last_claim == claim
            && let Err(position) = claimants.binary_search(&claimant)
        {
            claimants.insert(position, claimant);
            *last_report_at = event.at;
            return None;
        }
        is_notable.then(|| Moment::Claimed(vec![claimant], claim.clone(), event.at))
    }
}
