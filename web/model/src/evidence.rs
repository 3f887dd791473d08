//! The evidence in some nodes' logs, as plain values: tables of statements, proofs and a fork.
//!
//! No finding depends on who is Byzantine, except that such a node hands in no log. Only the remark
//! on lies that the audit has not examined comes from the simulator, and it names no node.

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

/// What a pool of logs holds against a node, weakest first.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Standing {
    /// A timer expired while it led.
    Suspected,
    /// A witness has seen its offence, but cannot prove it.
    Known,
    /// Its own signatures show an offence.
    Proved,
}

impl Standing {
    /// The nodes of which the logs of these witnesses say anything, in ascending order.
    #[must_use]
    pub fn all(audit: &Audit<'_>, witnesses: Servers) -> Vec<(NodeId, Self)> {
        let pool = witnesses & audit.correct();
        let suspects = pool.iter().map(|node| audit.suspects(node));
        let sets = [
            (audit.culprits(pool), Self::Proved),
            (audit.known_to_any(pool), Self::Known),
            (
                suspects.fold(Servers::NONE, |all, it| all | it),
                Self::Suspected,
            ),
        ];
        let strongest = |node| Some((node, sets.iter().find(|set| set.0.contains(node))?.1));
        let nodes = (0..audit.scenario().servers()).map(NodeId);
        nodes.filter_map(strongest).collect()
    }
}

/// One message of a proof.
#[derive(Clone, Debug, PartialEq)]
pub struct Message {
    /// Its kind, view and sequence number.
    pub heading: String,
    /// Its value.
    pub value: Chip,
    /// The witnesses that hold it.
    pub held_by: Servers,
    /// When the first of them got it.
    pub at: Time,
    /// The event of that.
    pub event: EventId,
}

/// An offence that the logs show.
#[derive(Clone, Debug, PartialEq)]
pub struct Finding {
    /// Who committed it.
    pub culprit: NodeId,
    /// Its name.
    pub title: &'static str,
    /// What the messages show, as a sentence.
    pub explanation: String,
    /// The messages.
    pub messages: Vec<Message>,
    /// The witnesses whose log alone shows it.
    pub witnesses: Servers,
}

/// What the logs of some witnesses hold.
#[derive(Clone, Debug, PartialEq)]
pub struct Evidence {
    /// The nodes of the run.
    pub cast: Membership,
    /// The end of the logs.
    pub until: Time,
    /// Whether messages are signed, so that a finding is a proof.
    pub is_signed: bool,
    /// The chosen nodes that hand in a log.
    pub witnesses: Servers,
    /// Their statements.
    pub tables: Tables,
    /// Each suspected node, with the witnesses whose timer expired on it.
    pub suspicions: Vec<(NodeId, Servers)>,
    /// The offences.
    pub findings: Vec<Finding>,
    /// Two quorums for different values, if the logs hold them.
    pub fork: Option<Fork>,
    /// The titles of the kinds of message in which the run has a lie that the audit does not examine.
    pub unexamined: Vec<&'static str>,
}

impl Evidence {
    /// The evidence at the end of a run, which is executed at once; `None` if it is too large.
    #[must_use]
    pub fn at_end(scenario: &Scenario, chosen: Servers) -> Option<Self> {
        const MAX_STEPS: u64 = 500_000;
        let world = finished(&audit::enabled(scenario).ok()?, MAX_STEPS)?;
        Self::of(world.as_ref(), chosen)
    }

    /// The evidence that these nodes hold so far; `None` if the run is not audited.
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
            let by = witnesses
                .iter()
                .filter(|witness| audit.suspects(*witness).contains(node));
            Some((node, by.collect::<Servers>())).filter(|it| !it.1.is_empty())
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

/// The short names of some nodes: `R1, R3`.
#[must_use]
pub fn names(membership: &Membership, nodes: Servers) -> String {
    Vec::from_iter(nodes.iter().map(|node| membership.short(node))).join(", ")
}

/// The proofs in the pool. Without signatures, what single witnesses know.
fn offences(audit: &Audit<'_>, witnesses: Servers) -> Vec<Proof> {
    if audit.is_signed() {
        return audit.proofs(witnesses);
    }
    let mut all: Vec<Proof> = Vec::new();
    for known in witnesses.iter().flat_map(|node| audit.known_offences(node)) {
        let is_same =
            |proof: &&mut Proof| (proof.culprit, proof.offence) == (known.culprit, known.offence);
        match all.iter_mut().find(is_same) {
            Some(first) => first.witnesses = first.witnesses | known.witnesses,
            None => all.push(known),
        }
    }
    all
}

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
    // The sentence calls the values what the tables call them.
    let renamed = proof
        .statements
        .iter()
        .zip(&messages)
        .filter_map(|(exhibit, message)| {
            Some((
                reader.audit.value_name(&exhibit.receipt.statement)?,
                &message.value.name,
            ))
        });
    let mut renamed = Vec::from_iter(renamed);
    // One name may begin with the other, so the longer one goes first.
    if matches!(&renamed[..], [one, other] if one.0.len() < other.0.len()) {
        renamed.reverse();
    }
    let explanation = renamed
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
