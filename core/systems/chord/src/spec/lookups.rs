//! Checks the property `correct-lookup`, and follows lookups for the metrics and the stage.
//!
//! Nodes report the start, each routing step and the end of every application lookup. The checker
//! compares each answer with the true owner among the live members. It also notes whether a lookup
//! overlapped a join, since correct answers are not guaranteed then.
//!
//! The path of a lookup is called its trail. The stage draws the trail of the lookup that took a
//! step most recently.

use super::ring::{Change, Ring};
use crate::circle::{Id, Peer, in_open};
use crate::message::{Hop, Request, hops_in};
use crate::spec::stages::index::{ANSWERED, STORED};
use quorumscope_engine::base::time::Time;
use quorumscope_engine::check::property::{
    CheckContext, Checker, EnvironmentChange, Evaluation, EvaluationContext,
};
use quorumscope_engine::model::protocol::{Claim, NodeId};
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::shared::stages::{claimed, witness};
use quorumscope_engine::t;
use std::any::Any;

/// The maximum number of trails kept besides the latest. The limit exists because the checker is
/// cloned with each snapshot.
const MAX_WAITING: usize = 8;

/// A step of an application lookup, which a node reports to the checkers.
pub(crate) enum Progress {
    Started(Request),
    Routed(Request, Hop),
    /// The lookup has ended. Holds the owner that answered, or `None` if the lookup failed.
    Ended(Request, Option<Peer>),
}

/// The hops of a lookup so far.
#[derive(Clone)]
pub(crate) struct Trail {
    pub(crate) request: Request,
    /// The nodes from the origin to the node that was chosen last.
    pub(crate) path: Vec<Peer>,
    pub(crate) has_ended: bool,
    pub(crate) owner: Option<Peer>,
    pub(crate) is_wrong: bool,
}

// The checker of `correct-lookup`, which also keeps the statistics of lookups.
#[derive(Clone)]
pub(crate) struct Lookups {
    ring: Ring,
    /// The number of lookups in progress, by origin.
    open: Vec<u32>,
    has_join: bool,
    /// Whether a node has joined, and some member's first live successor is not the next member.
    is_join_under_way: bool,
    /// Whether a lookup was ever in progress during a join.
    pub(crate) overlapped_join: bool,
    /// The lookup that took a step most recently, which the caption describes.
    pub(crate) latest: Option<Trail>,
    /// The other lookups in progress, with the most recently active one last.
    waiting: Vec<Trail>,
    /// The lookup that has just ended, and the owner that it found. The `ANSWERED` claim that
    /// follows checks this answer.
    ended: Option<(Request, Peer)>,
    /// How many lookups the application has started.
    pub(crate) asked: u64,
    pub(crate) answered: u64,
    total_hops: u64,
    pub(crate) max_hops: Option<u32>,
    pub(crate) keys_moved: u64,
}

impl Lookups {
    pub(crate) fn new(scenario: &Scenario) -> Self {
        Self {
            ring: Ring::new(scenario),
            open: vec![0; scenario.membership.total().into()],
            has_join: false,
            is_join_under_way: false,
            overlapped_join: false,
            latest: None,
            waiting: Vec::new(),
            ended: None,
            asked: 0,
            answered: 0,
            total_hops: 0,
            max_hops: None,
            keys_moved: 0,
        }
    }

    pub(crate) fn mean_hops(&self) -> Option<f64> {
        (self.answered > 0).then(|| self.total_hops as f64 / self.answered as f64)
    }

    /// Updates whether a join is under way, and whether a lookup overlaps it.
    fn on_ring_change(&mut self, is_join: bool) {
        self.has_join |= is_join;
        self.is_join_under_way = self.has_join && self.ring.skips_a_member();
        self.overlapped_join |=
            (is_join || self.is_join_under_way) && self.open.iter().any(|count| *count > 0);
    }

    fn on_crash(&mut self, nodes: &[NodeId]) {
        if self.ring.remove(nodes) {
            self.forget_lookups(nodes);
        }
    }

    /// Discards the lookups that these nodes have started.
    fn forget_lookups(&mut self, nodes: &[NodeId]) {
        nodes.iter().for_each(|node| self.open[node.index()] = 0);
        let is_lost = |trail: &Trail| nodes.contains(&trail.request.origin.node);
        self.latest.take_if(|trail| is_lost(trail));
        self.waiting.retain(|trail| !is_lost(trail));
        self.on_ring_change(false);
    }

    /// Makes `trail` the latest trail. The previous trail moves to `waiting` if it has not ended.
    fn show(&mut self, trail: Trail) {
        let previous = self.latest.replace(trail);
        self.waiting
            .extend(previous.filter(|previous| !previous.has_ended));
        if self.waiting.len() > MAX_WAITING {
            self.waiting.remove(0);
        }
    }

    /// Returns the trail of a lookup in progress, and makes it the latest. Returns `None` if the
    /// trail is no longer kept.
    fn trail(&mut self, request: Request) -> Option<&mut Trail> {
        if let Some(index) = self
            .waiting
            .iter()
            .position(|trail| trail.request == request)
        {
            let trail = self.waiting.remove(index);
            self.show(trail);
        }
        self.latest
            .as_mut()
            .filter(|trail| trail.request == request && !trail.has_ended)
    }

    /// Returns the live member that owns `key`, if the answer `named` lies beyond it. An owner that
    /// crashes while its answer is in flight has still answered correctly.
    fn overlooked(&self, key: Id, named: Peer) -> Option<Peer> {
        let owner = self.ring.live.owner(key);
        // The interval (key - 1, named) includes the key itself.
        owner.filter(|owner| in_open(owner.id, key.wrapping_sub(1), named.id))
    }

    fn follow(&mut self, node: NodeId, progress: &Progress) {
        match *progress {
            Progress::Started(request) => {
                self.open[node.index()] += 1;
                self.asked += u64::from(request.is_reported());
                self.overlapped_join |= self.is_join_under_way;
                self.show(Trail {
                    request,
                    path: vec![request.origin],
                    has_ended: false,
                    owner: None,
                    is_wrong: false,
                });
            }
            Progress::Routed(request, hop) => {
                // After a timeout, an earlier node routes again, and its new hop replaces the rest
                // of the path.
                if let Some(Trail { path, .. }) = self.trail(request)
                    && let Some(index) = path.iter().position(|peer| peer.node == node)
                    && path.get(index + 1) != Some(&hop.to)
                {
                    path.truncate(index + 1);
                    path.push(hop.to);
                }
            }
            Progress::Ended(request, owner) => {
                // The count may be zero already, because a node's lookups are forgotten when it
                // falls silent.
                self.open[node.index()] = self.open[node.index()].saturating_sub(1);
                self.ended = owner.map(|owner| (request, owner));
                let is_wrong =
                    owner.is_some_and(|owner| self.overlooked(request.key, owner).is_some());
                if let Some(trail) = self.trail(request) {
                    (trail.has_ended, trail.owner, trail.is_wrong) = (true, owner, is_wrong);
                }
            }
        }
    }
}

impl Checker for Lookups {
    fn excuses_silence(&self) -> bool {
        true
    }

    fn boxed(&self) -> Box<dyn Checker> {
        Box::new(self.clone())
    }

    fn as_any(&self) -> Option<&dyn Any> {
        Some(self)
    }

    fn informed(&mut self, _: Time, node: NodeId, fact: &dyn Any) {
        if let Some(progress) = fact.downcast_ref() {
            self.follow(node, progress);
        } else if let Some(Change::Departure) = fact.downcast_ref() {
            self.on_crash(&[node]);
        } else if let Some(change) = fact.downcast_ref() {
            let is_join = self.ring.apply(node, change);
            self.on_ring_change(is_join);
        }
    }

    fn restarted(&mut self, node: NodeId) {
        self.on_crash(&[node]);
    }

    fn changed(&mut self, change: &EnvironmentChange<'_>) {
        if self.ring.set_absent(change.down) {
            self.forget_lookups(change.down);
        }
    }

    fn claim(&mut self, claim: &Claim, context: &mut CheckContext<'_>) {
        match claimed(claim) {
            Some((STORED, _)) => self.keys_moved += 1,
            Some((ANSWERED, label)) => {
                self.answered += 1;
                self.total_hops += u64::from(hops_in(label));
                self.max_hops = self.max_hops.max(Some(hops_in(label)));
                if let Some((Request { key, .. }, named)) = self.ended.take()
                    && !self.ring.is_absent(context.node)
                    && let Some(owner) = self.overlooked(key, named)
                {
                    let nodes = [context.node, named.node, owner.node];
                    let [node, named_owner, true_owner] =
                        nodes.map(|node| context.membership.name(node));
                    let sentence = t!(
                        "{node} is told that {some} owns key {key}, but its owner is {last}",
                        node,
                        some = named_owner,
                        key,
                        last = true_owner
                    );
                    context.breaks.push(witness(
                        context.now,
                        &nodes,
                        &[&named_owner, &true_owner],
                        sentence,
                    ));
                }
            }
            _ => {}
        }
    }

    fn evaluate(&mut self, _: &EvaluationContext<'_>) -> Option<Evaluation> {
        Some(Evaluation {
            checked: self.answered > 0,
            violations: Vec::new(),
        })
    }

    fn why_unchecked(&self) -> Option<String> {
        Some(t!("No lookup has been answered.").into())
    }
}
