//! Collects the evidence in some nodes' logs as plain values: tables of statements, proofs and a
//! fork.
//!
//! In an audit, chosen nodes (the witnesses) hand in the logs of the messages that they received.
//! The engine's [`Audit`] searches those logs for offences. This module turns the result into an
//! [`Evidence`], which the audit panel and figures display.
//!
//! No finding depends on knowing who is Byzantine, except that a Byzantine node hands in no log.
//! Only the remark on lies that the audit has not examined comes from the simulator, and it names
//! no node.

pub mod case;
mod fork;
mod picture;
mod tables;
#[cfg(test)]
mod tests;
mod words;

pub use fork::{Fork, Quorum};
pub use tables::{Chip, Tables, TopicTable};

use quorumscope_engine::analysis::operations::Operations;
use quorumscope_engine::audit::{self, Audit, Exhibit, Proof, Receipt, Servers, Statement};
use quorumscope_engine::base::time::Time;
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::primitives::membership::Membership;
use quorumscope_engine::registry;
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::t;
use quorumscope_engine::trace::EventId;
use quorumscope_engine::world::World;
use quorumscope_explain::outcome::finished;
use quorumscope_systems::FrontEndFields;

/// How strongly a pool of logs incriminates a node, weakest first.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Standing {
    /// A timer expired while the node was the leader.
    Suspected,
    /// A witness has seen the node's offence, but cannot prove it.
    Known,
    /// The node's own signatures prove an offence.
    Proved,
}

impl Standing {
    /// Returns each node that the witnesses' logs incriminate, with its strongest standing, in
    /// ascending order of nodes.
    #[must_use]
    pub fn all(audit: &Audit<'_>, witnesses: Servers) -> Vec<(NodeId, Self)> {
        let pool = witnesses & audit.correct();
        let suspects = pool.iter().map(|node| audit.suspects(node));
        let standings = [
            (audit.culprits(pool), Self::Proved),
            (audit.known_to_any(pool), Self::Known),
            (
                suspects.fold(Servers::NONE, |union, suspected| union | suspected),
                Self::Suspected,
            ),
        ];
        let strongest = |node| Some((node, standings.iter().find(|set| set.0.contains(node))?.1));
        let nodes = (0..audit.scenario().servers()).map(NodeId);
        nodes.filter_map(strongest).collect()
    }
}

/// A message that is part of a proof.
#[derive(Clone, Debug, PartialEq)]
pub struct Message {
    /// The message's kind, view and sequence number.
    pub heading: String,
    /// The value that the message carries.
    pub value: Chip,
    /// The witnesses whose logs hold the message.
    pub held_by: Servers,
    /// When the first of those witnesses received the message.
    pub at: Time,
    /// The event of that first receipt.
    pub event: EventId,
}

/// An offence that the logs show.
#[derive(Clone, Debug, PartialEq)]
pub struct Finding {
    /// The node that committed the offence.
    pub culprit: NodeId,
    /// The name of the offence.
    pub title: &'static str,
    /// What the messages show, as a sentence.
    pub explanation: String,
    /// The messages.
    pub messages: Vec<Message>,
    /// The witnesses whose log shows the offence on its own.
    pub witnesses: Servers,
}

/// The evidence in the logs of a set of witnesses.
#[derive(Clone, Debug, PartialEq)]
pub struct Evidence {
    /// The nodes of the run.
    pub cast: Membership,
    /// The time at which the logs end.
    pub until: Time,
    /// Whether messages are signed, so that a finding is a proof.
    pub is_signed: bool,
    /// The chosen nodes that hand in a log.
    pub witnesses: Servers,
    /// The statements in the witnesses' logs.
    pub tables: Tables,
    /// Each suspected node, with the witnesses whose timer expired on it.
    pub suspicions: Vec<(NodeId, Servers)>,
    /// The offences.
    pub findings: Vec<Finding>,
    /// Two quorums for different values, if the logs hold them.
    pub fork: Option<Fork>,
    /// The titles of the message kinds in which the run has a lie that the audit does not examine.
    pub unexamined: Vec<&'static str>,
}

impl Evidence {
    /// Executes a run to its end and returns its evidence, or `None` if the run is too large.
    #[must_use]
    pub fn at_end(scenario: &Scenario, chosen: Servers) -> Option<Self> {
        const MAX_STEPS: u64 = 500_000;
        let world = finished(&audit::enabled(scenario).ok()?, MAX_STEPS)?;
        Self::of(world.as_ref(), chosen)
    }

    /// Returns the evidence that the `chosen` nodes hold so far, or `None` if the run is not
    /// audited.
    #[must_use]
    pub fn of(world: &dyn World, chosen: Servers) -> Option<Self> {
        let audit = audit::run_audit(world)?;
        let witnesses = chosen & audit.correct();
        let receipts = witnesses.iter().flat_map(|node| audit.transcript(node));
        let receipts: Vec<Receipt> = receipts.collect();
        let offences = offences(&audit, witnesses);
        let exhibits = offences.iter().flat_map(|offence| &offence.statements);
        let cited: Vec<&Statement> = exhibits.map(|exhibit| &exhibit.receipt.statement).collect();
        let reader = tables::Reader::new(world, audit, &receipts);
        let suspected = |node| {
            let suspecting_witnesses = witnesses
                .iter()
                .filter(|witness| audit.suspects(*witness).contains(node));
            Some((node, suspecting_witnesses.collect::<Servers>()))
                .filter(|suspicion| !suspicion.1.is_empty())
        };
        let scenario = world.scenario();
        let servers = (0..scenario.servers()).map(NodeId);
        Some(Self {
            cast: scenario.membership,
            until: world.now(),
            is_signed: audit.is_signed(),
            witnesses,
            tables: reader.tables(witnesses, &cited),
            suspicions: servers.filter_map(suspected).collect(),
            findings: offences
                .iter()
                .map(|offence| finding(&reader, offence))
                .collect(),
            fork: fork::find(
                &reader,
                &receipts,
                registry::system(scenario.spec.name).log_format().settles,
            )
            .filter(|_| audit.is_signed()),
            unexamined: Vec::from_iter(audit.unexamined_lies().iter().map(|kind| kind.title)),
        })
    }
}

/// Lists the short names of some nodes, as in `R1, R3`.
#[must_use]
pub fn names(membership: &Membership, nodes: Servers) -> String {
    Vec::from_iter(nodes.iter().map(|node| membership.short(node))).join(", ")
}

/// Returns the proofs in the witnesses' pooled logs. Without signatures, returns the offences that
/// single witnesses know of.
fn offences(audit: &Audit<'_>, witnesses: Servers) -> Vec<Proof> {
    if audit.is_signed() {
        return audit.proofs(witnesses);
    }
    let mut offences: Vec<Proof> = Vec::new();
    for offence in witnesses.iter().flat_map(|node| audit.known_offences(node)) {
        let is_same = |proof: &&mut Proof| {
            (proof.culprit, proof.offence) == (offence.culprit, offence.offence)
        };
        // An offence that several witnesses know of is listed once, with all of them.
        match offences.iter_mut().find(is_same) {
            Some(existing) => existing.witnesses = existing.witnesses | offence.witnesses,
            None => offences.push(offence),
        }
    }
    offences
}

/// Converts a proof into a finding, with its messages and explanation ready for display.
fn finding(reader: &tables::Reader<'_>, proof: &Proof) -> Finding {
    let message = |Exhibit {
                       receipt, held_by, ..
                   }: &Exhibit| Message {
        heading: reader.heading(&receipt.statement),
        value: reader.chip(&receipt.statement, true),
        held_by: *held_by,
        at: receipt.at,
        event: receipt.event,
    };
    let messages: Vec<Message> = proof.statements.iter().map(message).collect();
    // Make the explanation use the same names for the values as the tables.
    let renamings = proof
        .statements
        .iter()
        .zip(&messages)
        .filter_map(|(exhibit, message)| {
            Some((
                reader.audit.value_name(&exhibit.receipt.statement)?,
                &message.value.name,
            ))
        });
    let mut renamings = Vec::from_iter(renamings);
    // If one name is a prefix of the other, the longer name must be replaced first.
    if matches!(&renamings[..], [one, other] if one.0.len() < other.0.len()) {
        renamings.reverse();
    }
    let explanation = renamings
        .iter()
        .fold(proof.description.clone(), |text, (old, new)| {
            text.replace(old, new)
        });
    Finding {
        culprit: proof.culprit,
        title: t(proof.offence.title),
        explanation: Operations::of(reader.world).resolve(&explanation),
        messages,
        witnesses: proof.witnesses,
    }
}
