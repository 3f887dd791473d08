//! Explains why the properties held although something went wrong.
//!
//! The run is replayed to find the mechanism that protected it. In order of preference, the
//! explanation is: a quorum that a second block could not reach, a lock that stopped or limited a
//! fork, a check that rejected a message, or the pacemaker that replaced a faulty leader.

use super::{named, replica};
use crate::overview::voting;
use crate::rules;
use crate::spec::settings;
use crate::spec::stages::index::CERTIFIED;
use crate::stage::{EMPTY, empty_name};
use quorumscope_bft::outcome::contest::{self, Contests, Wording};
use quorumscope_bft::outcome::{Defence, Premise, argue, guards};
use quorumscope_engine::check::condition::NodeCondition;
use quorumscope_engine::fault::Family;
use quorumscope_engine::model::protocol::{Claim, Label, NodeId};
use quorumscope_engine::outcome::explainer::{Reason, fields};
use quorumscope_engine::replay::{replay, until};
use quorumscope_engine::t;
use quorumscope_engine::trace::{Event, EventKind};
use quorumscope_engine::world::World;
use std::collections::BTreeMap;

// Each defence says what happened, why it did no harm, and on which premise that rests. In these
// sentences, `who` is a leader, and `round` is a view.
const LOCK: Defence = (
    "{Who} proposed a block in view {round} that abandoned a locked one, and it was never certified.",
    "A correct replica refuses such a block unless it carries a newer QC, so it fell short of the \
        quorum of {quorum}.",
    Premise::Rules,
);
const HIDDEN_LOCK: Defence = (
    "{Who} led view {round} without knowing of a lock, and its block was refused and never certified.",
    "With two phases, a replica can lock on a QC that no other holds, which costs a view but \
        never agreement.",
    Premise::Overlap,
);
const ORPHANS: Defence = (
    "{Who} built the block of view {round} on an older QC, and the blocks after that QC were abandoned.",
    "Only blocks on which no quorum is locked can be abandoned, and none of those is committed: the \
        attack costs time, but never agreement.",
    Premise::Overlap,
);
// This sentence gives no view. Each block takes a view, so readers would mistake the high number
// for a count of failed leaders.
const FAILOVER: Defence = (
    "The replicas gave up on {who} as their leader, and {new} took over.",
    "A leader is replaced once a quorum of {quorum} replicas has timed out, and the new leader \
        builds on the newest block for which they can show a quorum of votes.",
    Premise::Rules,
);

const WORDING: Wording = Wording {
    shown: |name| match name {
        _ if name == EMPTY || name == empty_name() => empty_name().into(),
        _ => (Wording::REPLICAS.shown)(name),
    },
    ..Wording::REPLICAS
};

/// The evidence collected while the run is replayed.
#[derive(Default)]
struct Reader {
    /// The votes for proposals.
    contests: Contests,
    /// The views in which a correct replica refused a block, with their leaders, until a QC forms.
    refused: BTreeMap<u32, NodeId>,
    /// The last view in which a QC formed.
    certified: u32,
    /// The view and the proposer of the last block that was built on an older QC.
    forked: Option<(u32, NodeId)>,
    /// The view and the proposer of the first forking block that was certified.
    orphaning: Option<(u32, NodeId)>,
    /// The first faulty leader on which a correct replica has timed out since the last QC.
    suspected: Option<NodeId>,
    /// The first suspected leader that was replaced, and the correct leader that took over.
    failover: Option<(NodeId, NodeId)>,
}

/// Returns the defence that kept the properties, or `None` if the script has no fault or no defence
/// applies.
pub(super) async fn explain(world: &dyn World) -> Option<Reason> {
    // A run without a fault has nothing to defend against.
    let mut script = world.scenario().script.iter();
    script.find(|action| action.fault.family != Family::Control)?;
    let mut reader = Reader::default();
    let replayed = replay(world, &mut |replayed, events| {
        events.iter().for_each(|event| reader.read(replayed, event));
        until(false)
    })
    .await;
    // First choice: two blocks competed for the votes of one view.
    if let Some(((view, _), sides)) = reader.contests.first(&|digest| named(&*replayed, digest)) {
        let heading = t!("Votes in view {view}, from", view);
        return Some(contest::reason(&*replayed, heading, &sides, &WORDING));
    }
    // Second choice: a lock stopped a block, or limited the harm of a fork.
    let has_two_phases = world.scenario().settings.number(settings::PHASES.name) == Some(2);
    let refusal = reader.refused.into_iter().find_map(|(view, leader)| {
        if world.node_status(leader).honest {
            has_two_phases.then_some((HIDDEN_LOCK, (view, leader)))
        } else {
            Some((LOCK, (view, leader)))
        }
    });
    let attack = refusal.or(reader.orphaning.map(|block| (ORPHANS, block)));
    // Third choice: a check rejected a message.
    if let Some(guard) = guards::explain(world, &[]).filter(|_| attack.is_none()) {
        return Some(guard);
    }
    let fields = fields(world).number("quorum", world.scenario().votes().quorum);
    if let Some((defence, (view, leader))) = attack {
        let fields = fields.node("who", leader).number("round", view);
        return Some(argue(world, defence, &fields));
    }
    // Last choice: the pacemaker replaced a faulty leader.
    let (old_leader, new_leader) = reader.failover?;
    let fields = fields.node("who", old_leader).node("new", new_leader);
    Some(argue(world, FAILOVER, &fields))
}

impl Reader {
    /// Updates the evidence with one event of the replay.
    fn read(&mut self, past: &dyn World, event: &Event) {
        if let Some(vote) = voting::FIRST.cast(past, event) {
            self.contests.count(vote);
        }
        match event.kind {
            EventKind::RuleApplied(rule, label) => {
                self.read_rule(past, event.node, rule.name, label);
            }
            EventKind::Claimed(Claim::Reached {
                stage: CERTIFIED,
                label,
                ..
            }) => {
                // A view that got its QC no longer counts as refused, and the progress ends any
                // suspicion.
                self.refused.remove(&label.view);
                (self.certified, self.suspected) = (label.view, None);
                let forked = self.forked.filter(|block| block.0 == label.view);
                self.orphaning = self.orphaning.or(forked);
            }
            EventKind::Claimed(Claim::Entered { leader, .. })
                if leader != self.suspected
                    && leader
                        .is_some_and(|leader| NodeCondition::of(past, leader).is_correct()) =>
            {
                let failover = self.suspected.take().zip(leader);
                self.failover = self.failover.or(failover);
            }
            _ => {}
        }
    }

    /// Notes a fork, a refusal or a timeout when `node` applies the rule for it.
    fn read_rule(&mut self, past: &dyn World, node: NodeId, rule: &str, label: Label) {
        let Some(replica) = replica(past, node) else {
            return;
        };
        let is_correct = || past.node_status(node).honest;
        if rule == rules::FORK.name {
            self.forked = Some((label.view, node));
        } else if rule == rules::REFUSE.name && is_correct() {
            let refused = replica.history.refused.iter().map(|refusal| &refusal.0);
            let uncertified = refused.filter(|block| block.view != self.certified);
            (self.refused).extend(uncertified.map(|block| (block.view, NodeId(block.proposer))));
        } else if rule == rules::TIME_OUT.name && is_correct() {
            let leader = replica.leader_of(label.view);
            self.suspected = self
                .suspected
                .or(Some(leader).filter(|node| !NodeCondition::of(past, *node).is_correct()));
        }
    }
}
