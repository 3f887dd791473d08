//! Explains a fork, in which two correct replicas decided differently at one sequence number.
//!
//! Each of the two replicas, called the *holders*, acted on a set of votes. `explain` replays the
//! run up to the violation and reconstructs both sets. The result is a table of the two quorums
//! side by side, which shows the voters that they have in common.

use super::{kind_name, named};
use crate::kinds;
use crate::replica::primary;
use crate::spec::properties::name::PREPARED_UNIQUENESS;
use crate::spec::stages::index::{COMMITTED, PREPARED};
use crate::stage::EMPTY;
use quorumscope_bft::outcome::{Side, fork};
use quorumscope_engine::base::quorum::Quorums;
use quorumscope_engine::check::common_properties::AGREEMENT;
use quorumscope_engine::check::property::{Property, Witness};
use quorumscope_engine::model::protocol::{Claim, Label, NodeId};
use quorumscope_engine::outcome::explainer::{Reason, fields};
use quorumscope_engine::replay::{replay, until};
use quorumscope_engine::t;
use quorumscope_engine::text::template::say;
use quorumscope_engine::trace::{Event, EventKind};
use quorumscope_engine::world::World;
use std::collections::BTreeSet;

/// A vote for the forked sequence number: its stage, its label and its voter. A PRE-PREPARE counts
/// as the primary's vote for the stage `PREPARED`.
type Vote = (u8, Label, NodeId);

/// The votes on which one replica acted.
#[derive(Clone, Debug)]
struct Certificate {
    holder: NodeId,
    stage: u8,
    label: Label,
    voters: Vec<NodeId>,
}

/// Collects the votes for one sequence number from the events of a replay.
struct ForkReader {
    sequence: u64,
    sizes: Quorums,
    holders: [NodeId; 2],
    /// The votes that each holder has received or cast.
    held: [Vec<Vote>; 2],
    /// The votes that any replica has sent.
    sent: Vec<Vote>,
    /// The holders' certificates, in the order of their completion.
    certificates: Vec<Certificate>,
    /// The certificate behind each execution by a holder. A holder that has lost its state can
    /// execute the sequence number several times.
    executions: Vec<Certificate>,
}

/// Explains a violation of agreement, or two conflicting prepared certificates. Returns `None` for
/// any other property.
pub(super) async fn explain(
    world: &dyn World,
    property: &Property,
    witness: &Witness,
) -> Option<Reason> {
    let is_executed = property.name == AGREEMENT.name;
    let holders = match witness.nodes[..] {
        [first, .., last] if is_executed || property.name == PREPARED_UNIQUENESS => [first, last],
        _ => return None,
    };
    let mut reader = ForkReader {
        sequence: witness.sequence,
        sizes: world.scenario().votes(),
        holders,
        held: Default::default(),
        sent: Vec::new(),
        certificates: Vec::new(),
        executions: Vec::new(),
    };
    let replayed = replay(world, &mut |replayed, events| {
        events.iter().for_each(|event| reader.read(event));
        let mut properties = replayed.properties().iter();
        until(properties.any(|status| status.promise.name == property.name && !status.holds()))
    })
    .await;
    // For agreement, compare the executions. Otherwise compare the prepared certificates.
    let (candidates, stage) = if is_executed {
        (&reader.executions, None)
    } else {
        (&reader.certificates, Some(PREPARED))
    };
    let candidates = candidates
        .iter()
        .filter(|certificate| stage.is_none_or(|stage| certificate.stage == stage));
    // The replay stopped at the violation, so the last certificate is one side of the conflict.
    let second = candidates.clone().next_back()?;
    let first = candidates
        .clone()
        .rfind(|certificate| certificate.label.digest != second.label.digest)?;
    let kind = if first.stage == COMMITTED && second.stage == COMMITTED {
        "COMMIT"
    } else {
        "PREPARE"
    };
    // Build the two sides of the table, in the order of the values' ranks.
    let mut sides = [first, second].map(|certificate| {
        let (rank, name) = named(replayed.as_ref(), certificate.label.digest);
        let voters = certificate.voters.clone();
        (certificate.holder, Side { rank, name, voters })
    });
    if sides[1].1.rank < sides[0].1.rank {
        sides.swap(0, 1);
    }
    let template = if is_executed {
        "{Who} executed {first} at sequence number {slot}, and {peer} executed {second}."
    } else {
        "{Who} prepared {first} at sequence number {slot}, and {peer} prepared {second}."
    };
    let [(who, first), (peer, second)] = &sides;
    let fields = (fields(world).node("who", *who))
        .node("peer", *peer)
        .number("slot", witness.sequence)
        .text("first", worded(first))
        .text("second", worded(second));
    let heading = t!(
        "{kind} for sequence number {slot}, from",
        kind,
        slot = witness.sequence
    );
    let table = fork::table(replayed.as_ref(), heading, &sides, &|count, name| {
        if is_executed {
            t!("{count:# vote|# votes}: executes {name}", count, name)
        } else {
            t!("{count:# vote|# votes}: prepares {name}", count, name)
        }
    });
    let fact = say(template, &fields).text;
    Some(Reason::two_quorums(world, fact, table))
}

/// Returns the words for what a replica has executed or prepared, for use in a sentence.
fn worded(side: &Side) -> String {
    if side.name == EMPTY {
        t!("a null request, a no-op that only fills the number").into()
    } else {
        side.name.clone()
    }
}

/// Returns the stage that a message of this kind votes for, or `None` if the message is no vote.
fn stage_of(kind: u8) -> Option<u8> {
    match kind_name(kind) {
        kinds::name::PRE_PREPARE | kinds::name::PREPARE => Some(PREPARED),
        kinds::name::COMMIT => Some(COMMITTED),
        _ => None,
    }
}

/// Returns the distinct voters for a label at a stage, in ascending order.
fn voters(votes: &[Vote], stage: u8, label: Label) -> Vec<NodeId> {
    let matching = votes
        .iter()
        .filter(|vote| (vote.0, vote.1) == (stage, label));
    let distinct = BTreeSet::from_iter(matching.map(|vote| vote.2));
    distinct.into_iter().collect()
}

impl ForkReader {
    fn read(&mut self, event: &Event) {
        let side = self.holders.iter().position(|node| *node == event.node);
        match event.kind {
            EventKind::Sent { kind, label, .. } if label.sequence == self.sequence => {
                let vote = stage_of(kind).map(|stage| (stage, label, event.node));
                self.sent.extend(vote);
                if let Some(side) = side {
                    self.held[side].extend(vote);
                }
            }
            EventKind::Delivered(transit) if transit.label.sequence == self.sequence => {
                if let Some((side, stage)) = side.zip(stage_of(transit.kind)) {
                    self.held[side].push((stage, transit.label, transit.from));
                }
            }
            EventKind::Claimed(Claim::Reached { stage, label, .. })
                if label.sequence == self.sequence =>
            {
                if let Some(side) = side {
                    self.certificates.push(Certificate {
                        holder: event.node,
                        stage,
                        label,
                        voters: self.with_new_view(&self.held[side], stage, label),
                    });
                }
            }
            EventKind::Claimed(Claim::Applied { label, .. })
                if label.sequence == self.sequence && side.is_some() =>
            {
                self.executions
                    .push(self.behind_execution(event.node, label));
            }
            _ => {}
        }
    }

    /// Returns the voters for `label`, and counts the primary among them at the stage `PREPARED`.
    /// After a view change, the primary's vote is inside its NEW-VIEW, and so is missing from
    /// `votes`.
    fn with_new_view(&self, votes: &[Vote], stage: u8, label: Label) -> Vec<NodeId> {
        let implied = (PREPARED, label, primary(label.view, self.sizes.n));
        voters(&[votes, &[implied]].concat(), stage, label)
    }

    /// Returns the certificate on which a holder executed `label`. This is the holder's own
    /// certificate at the latest stage that it reached, or else the COMMITs that it received inside
    /// a state transfer.
    fn behind_execution(&self, holder: NodeId, label: Label) -> Certificate {
        let certificates = self.certificates.iter();
        let own_certificate = certificates
            .filter(|certificate| (certificate.holder, certificate.label) == (holder, label));
        let own_certificate = own_certificate
            .max_by_key(|certificate| certificate.stage == COMMITTED)
            .cloned();
        let from_sent_votes = [COMMITTED, PREPARED].map(|stage| Certificate {
            holder,
            stage,
            label,
            voters: self.with_new_view(&self.sent, stage, label),
        });
        let is_complete =
            |certificate: &Certificate| certificate.voters.len() >= self.sizes.quorum as usize;
        let [committed, prepared] = from_sent_votes;
        match own_certificate {
            Some(own_certificate)
                if own_certificate.stage == COMMITTED || !is_complete(&committed) =>
            {
                own_certificate
            }
            _ if is_complete(&committed) => committed,
            _ => prepared,
        }
    }
}
