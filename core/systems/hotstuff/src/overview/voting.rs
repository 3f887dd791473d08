//! Declares which of HotStuff's events count as votes, so that the stage, the captions and the
//! explanations all count them alike.
//!
//! A `Voting` is a step of the protocol in which votes are counted towards a quorum. `Voting::new`
//! takes two lists: the message kinds that are their sender's vote, and the kinds that ask for
//! those votes.
//!
//! Replicas send their votes to a single leader, the collector. The collector also votes, but sends
//! no message to itself, so each step has to recognise that vote in some other way.

use crate::node::Node;
use crate::{kinds, rules};
use quorumscope_engine::declarations::overview::{Vote, VoteSubject, Voting};
use quorumscope_engine::trace::{Event, EventKind};
use quorumscope_engine::world::World;

/// The first round of votes on a proposed block: VOTE in chained HotStuff, and the PREPARE vote in
/// basic HotStuff.
pub(crate) const FIRST: Voting = Voting {
    correction: Some(with_own_vote),
    ..Voting::new(
        &[kinds::VOTE.name, kinds::PREPARE_VOTE.name],
        &[kinds::PROPOSAL.name, kinds::PREPARE.name],
    )
};

/// All steps in which votes are counted, in the order of the protocol.
pub(crate) const ALL: &[Voting] = &[
    FIRST,
    // The second and third rounds of basic HotStuff. The leader votes as it sends the previous
    // round's certificate, so its PRE-COMMIT or COMMIT message counts as its vote.
    Voting::new(&[kinds::PRE_COMMIT_VOTE.name, kinds::PRE_COMMIT.name], &[]),
    Voting::new(&[kinds::COMMIT_VOTE.name, kinds::COMMIT.name], &[]),
    // A TIMEOUT is a vote for moving to the next leader's view, not for a block.
    Voting {
        subject: VoteSubject::View,
        ..Voting::new(&[kinds::TIMEOUT.name], &[])
    },
];

/// Recognises the collector's own vote in the first round, which is not a message.
///
/// A replica applies the rule `SAFE_NODE` when it votes for a proposal. If that replica is the
/// collector, the event counts as its vote. For any other event, returns `vote`, which the engine
/// derived from the event's message.
fn with_own_vote(world: &dyn World, event: &Event, vote: Option<Vote>) -> Option<Vote> {
    match event.kind {
        EventKind::RuleApplied(rule, label) if rule.name == rules::SAFE_NODE.name => {
            let replica = world
                .node_states::<Node>()?
                .get(event.node.index())?
                .replica()?;
            // In chained HotStuff the leader of the next view collects the votes, and in basic
            // HotStuff the leader of the block's own view.
            let collector = replica.leader_of(label.view + u32::from(replica.is_chained()));
            (collector == event.node).then_some(Vote {
                voter: collector,
                label,
            })
        }
        _ => vote,
    }
}
