//! Draws conclusions from the transcripts, both from a single one and from several together.
//!
//! There are three degrees of blame. A node *suspects* a leader on which its timer expired. It
//! *knows* that a node is faulty if its own transcript holds an offence. It can *prove* the fault
//! to others only if statements are signed.
//!
//! A *pool* is a set of nodes that combine their transcripts. A pool can reveal an offence that no
//! single member sees, such as two conflicting votes that were sent to different nodes. A *case* is
//! a group of statements that would show an offence to whoever holds them.

use super::transcripts::{Case, HeldStatement, Holding, Transcripts};
use super::{Offence, Servers, Statement, StatementKind};
use crate::base::time::Time;
use crate::model::protocol::{Kind, NodeId, Op};
use crate::scenario::Scenario;
use crate::trace::EventId;
use serde_json::Value;

/// A view of a run's transcripts so far, which finds the offences in them.
#[derive(Clone, Copy, Debug)]
pub struct Audit<'a> {
    transcripts: &'a Transcripts,
    scenario: &'a Scenario,
    correct: Servers,
}

/// A statement, and how it first entered a node's transcript.
#[derive(Clone, Debug, PartialEq)]
#[non_exhaustive]
pub struct Receipt {
    /// The statement.
    pub statement: Statement,
    /// The node whose transcript the statement entered.
    pub holder: NodeId,
    /// The sender of the message that carried the statement. This may be the holder itself.
    pub from: NodeId,
    /// When the holder sent or received that message.
    pub at: Time,
    /// The event at which the holder sent or received that message.
    pub event: EventId,
}

/// A record of the first time that a node's timer expired while it waited for a certain leader [2].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Suspicion {
    /// The node whose timer expired.
    pub by: NodeId,
    /// The suspected leader.
    pub of: NodeId,
    /// The view or round that the suspect led.
    pub view: u32,
    /// When the timer expired.
    pub at: Time,
    /// The event at which the timer expired.
    pub event: EventId,
}

/// A statement that is part of a proof.
#[derive(Clone, Debug, PartialEq)]
#[non_exhaustive]
pub struct Exhibit {
    /// The statement, and how the first node of the pool received it.
    pub receipt: Receipt,
    /// The nodes of the pool that hold the statement.
    pub held_by: Servers,
}

/// A set of statements that together show an offence.
#[derive(Clone, Debug, PartialEq)]
#[non_exhaustive]
pub struct Proof {
    /// The node that signed the statements.
    pub culprit: NodeId,
    /// The offence that the statements show.
    pub offence: &'static Offence,
    /// When the pool first held all of the statements.
    pub at: Time,
    /// The statements that make up the proof.
    pub statements: Vec<Exhibit>,
    /// A sentence that explains what the statements show.
    pub description: String,
    /// The nodes of the pool whose own transcript is enough to show this offence by the culprit.
    pub witnesses: Servers,
}

/// The earliest evidence of one offence of one signer.
struct Finding<'a> {
    case: &'a Case,
    event: EventId,
    evidence: Vec<(&'a HeldStatement, &'a Holding)>,
    witnesses: Servers,
}

impl<'a> Audit<'a> {
    pub(super) const fn new(
        transcripts: &'a Transcripts,
        scenario: &'a Scenario,
        correct: Servers,
    ) -> Self {
        Self {
            transcripts,
            scenario,
            correct,
        }
    }

    /// Returns the scenario of the run.
    #[must_use]
    pub const fn scenario(&self) -> &'a Scenario {
        self.scenario
    }

    /// Returns the servers that hand in their transcripts, which are those that are not Byzantine
    /// [5].
    #[must_use]
    pub const fn correct(&self) -> Servers {
        self.correct
    }

    /// Returns whether statements are signed, and can therefore convince any node [4].
    #[must_use]
    pub const fn is_signed(&self) -> bool {
        self.transcripts.is_signed
    }

    /// Returns a node's transcript, in the order in which the node came to hold the statements [1].
    #[must_use]
    pub fn transcript(&self, node: NodeId) -> Vec<Receipt> {
        let holdings = self.transcripts.holdings.iter();
        let holdings = holdings.filter(|holding| holding.holder == node);
        holdings
            .filter_map(|holding| Some(receipt(self.transcripts.entry(holding.entry)?, holding)))
            .collect()
    }

    /// Returns whether the transcript of any of `nodes` holds a statement.
    pub(super) fn holds_statements(&self, nodes: Servers) -> bool {
        let mut holdings = self.transcripts.holdings.iter();
        holdings.any(|holding| nodes.contains(holding.holder))
    }

    /// Returns a node's first suspicion of each other node, earliest first [2].
    pub fn suspicions(&self, node: NodeId) -> impl Iterator<Item = &'a Suspicion> + use<'a> {
        let suspicions = self.transcripts.suspicions.iter();
        suspicions.filter(move |suspicion| suspicion.by == node)
    }

    /// Returns the nodes that `node` suspects [2].
    #[must_use]
    pub fn suspects(&self, node: NodeId) -> Servers {
        self.suspicions(node)
            .map(|suspicion| suspicion.of)
            .collect()
    }

    /// Returns the nodes that `node` knows to be faulty, because its own transcript holds their
    /// offence [3].
    #[must_use]
    pub fn knows(&self, node: NodeId) -> Servers {
        self.known_to_any(Servers::of(node))
    }

    /// Returns the nodes that at least one of `nodes` [knows](Self::knows) to be faulty.
    #[must_use]
    pub fn known_to_any(&self, nodes: Servers) -> Servers {
        self.signers(|case| !(self.sole_holders(case) & nodes).is_empty())
    }

    /// Returns the nodes that `node` can prove faulty on its own [4].
    #[must_use]
    pub fn proves(&self, node: NodeId) -> Servers {
        if self.is_signed() {
            self.knows(node)
        } else {
            Servers::NONE
        }
    }

    /// Returns the nodes that the combined transcripts of `pool` prove faulty [5, 6].
    #[must_use]
    pub fn culprits(&self, pool: Servers) -> Servers {
        self.signers(|case| {
            let entries = self.transcripts.entries_of(case);
            let held = entries.filter(|entry| !(entry.holders & pool).is_empty());
            self.is_signed() && held.count() >= case.needs() && self.stands(case, pool)
        })
    }

    /// Returns whether the `picked` statements are exactly one proof, given the transcripts of
    /// `pool`.
    #[must_use]
    pub fn is_proof(&self, picked: &[Statement], pool: Servers) -> bool {
        let is_shown = |case: &Case| {
            let entries = self.transcripts.entries_of(case);
            let held = entries.filter(|entry| picked.contains(&entry.statement));
            picked.len() == case.needs() && held.count() == case.needs() && self.stands(case, pool)
        };
        self.is_signed() && !self.signers(is_shown).is_empty()
    }

    /// Returns the first proof of each offence by each culprit in the transcripts of `pool`, sorted
    /// by culprit.
    #[must_use]
    pub fn proofs(&self, pool: Servers) -> Vec<Proof> {
        if self.is_signed() {
            self.offences(pool, |case| self.stands(case, pool))
        } else {
            Vec::new()
        }
    }

    /// Returns the evidence by which `node` [knows](Self::knows) others to be faulty. Without
    /// signatures, this evidence convinces no other node.
    #[must_use]
    pub fn known_offences(&self, node: NodeId) -> Vec<Proof> {
        self.offences(Servers::of(node), |case| {
            !self.offence(case).needs_all_transcripts()
        })
    }

    /// Returns the kinds of message that the audit does not examine, and of which a false one has
    /// been delivered.
    ///
    /// This knowledge comes from the simulator and not from the transcripts, so no finding depends
    /// on it.
    #[must_use]
    pub fn unexamined_lies(&self) -> Vec<&'static Kind> {
        let kinds = self.scenario.spec.kinds;
        let forged = self.transcripts.forged_kinds.iter();
        forged
            .filter_map(|kind| kinds.get(usize::from(*kind)))
            .filter(|kind| self.transcripts.declared.unexamined.contains(&kind.name))
            .collect()
    }

    /// Returns the kind of a statement.
    #[must_use]
    pub fn kind(&self, statement: &Statement) -> &'static StatementKind {
        &self.transcripts.declared.kinds[usize::from(statement.kind)]
    }

    /// Returns the requests that a digest stands for, if some message has carried them.
    #[must_use]
    pub fn requests(&self, digest: u64) -> Option<&'a [Op]> {
        self.transcripts.values.get(digest).map(|value| &**value)
    }

    /// Returns the name of a statement's value, if it has one.
    #[must_use]
    pub fn value_name(&self, statement: &Statement) -> Option<String> {
        (self.transcripts.declared.value_name)(self, statement)
    }

    /// Describes a statement in words, without its signer.
    #[must_use]
    pub fn describe(&self, statement: &Statement) -> String {
        (self.transcripts.declared.describe)(self, statement)
    }

    /// Returns the system-specific fields of a statement, as a JSON object.
    #[must_use]
    pub fn details(&self, statement: &Statement) -> Value {
        (self.transcripts.declared.details)(self, statement)
    }

    /// Returns the signers of the cases that `is_shown` accepts.
    fn signers(&self, is_shown: impl Fn(&Case) -> bool) -> Servers {
        let mut found = Servers::NONE;
        for case in self.transcripts.cases.iter() {
            if !found.contains(case.signer) && is_shown(case) {
                found = found | Servers::of(case.signer);
            }
        }
        found
    }

    fn offence(&self, case: &Case) -> &'static Offence {
        &self.transcripts.declared.offences[usize::from(case.offence)]
    }

    /// Returns whether the statements of a case are an offence, as far as `pool` can tell.
    ///
    /// Some statements are an offence only if no quorum justifies them. Such a case needs the
    /// transcripts of all correct nodes, because a missing transcript might hold that quorum [6].
    fn stands(&self, case: &Case, pool: Servers) -> bool {
        let quorum = self.scenario.votes().quorum;
        !self.offence(case).needs_all_transcripts()
            || self.correct.without(pool).is_empty()
                && !self.transcripts.justifies(case, pool, quorum)
    }

    /// Returns the nodes whose own transcript is enough to show a case.
    fn sole_holders(&self, case: &Case) -> Servers {
        if self.offence(case).needs_all_transcripts() {
            return Servers::NONE;
        }
        // Find the nodes that hold at least one of the case's statements, and those that hold at
        // least two.
        let mut hold_one = Servers::NONE;
        let mut hold_two = Servers::NONE;
        for entry in self.transcripts.entries_of(case) {
            hold_two = hold_two | (hold_one & entry.holders);
            hold_one = hold_one | entry.holders;
        }
        if case.needs() == 1 {
            hold_one
        } else {
            hold_two
        }
    }

    /// Returns the statements of a case that `pool` held first, or `None` if it holds too few.
    fn finding(&self, case: &'a Case, pool: Servers) -> Option<Finding<'a>> {
        let entries = self.transcripts.entries_of(case);
        let held = |entry| Some((entry, self.transcripts.first_holding(entry, pool)?));
        let mut evidence: Vec<(&HeldStatement, &Holding)> = Vec::new();
        // Keep only as many statements as a proof needs. An unordered case keeps those that arrived
        // first, and any other case keeps its own order.
        for next in entries.filter_map(held) {
            let is_before = |other: &(_, &Holding)| other.1.when.event <= next.1.when.event;
            let place = evidence.partition_point(|other| !case.is_unordered() || is_before(other));
            evidence.insert(place, next);
            evidence.truncate(case.needs());
        }
        // The proof is complete once the last of its statements has arrived.
        let event = evidence
            .iter()
            .map(|(_, holding)| holding.when.event)
            .max()?;
        (evidence.len() == case.needs()).then(|| Finding {
            case,
            event,
            evidence,
            witnesses: self.sole_holders(case) & pool,
        })
    }

    /// Returns the earliest proof for each signer and offence in the transcripts of `pool`,
    /// considering only the cases that `counts` accepts.
    fn offences(&self, pool: Servers, counts: impl Fn(&Case) -> bool) -> Vec<Proof> {
        // The findings are kept sorted by this key, with one finding for each key.
        let key = |finding: &Finding<'_>| (finding.case.signer, finding.case.offence);
        let mut earliest: Vec<Finding<'_>> = Vec::new();
        let cases = self.transcripts.cases.iter().filter(|case| counts(case));
        for finding_of_case in cases.filter_map(|case| self.finding(case, pool)) {
            match earliest.binary_search_by_key(&key(&finding_of_case), key) {
                Err(place) => earliest.insert(place, finding_of_case),
                Ok(place) => {
                    // Keep the earlier evidence, but combine the witnesses of both cases.
                    let witnesses = earliest[place].witnesses | finding_of_case.witnesses;
                    if finding_of_case.event < earliest[place].event {
                        earliest[place] = finding_of_case;
                    }
                    earliest[place].witnesses = witnesses;
                }
            }
        }
        earliest
            .iter()
            .map(|finding| self.proof(finding, pool))
            .collect()
    }

    /// Turns a finding into a [`Proof`], with a description of what its statements show.
    fn proof(&self, finding: &Finding<'_>, pool: Servers) -> Proof {
        let offence = self.offence(finding.case);
        let evidence = finding.evidence.iter();
        let statements: Vec<_> = evidence
            .clone()
            .map(|(entry, _)| &entry.statement)
            .collect();
        let exhibit = |(entry, holding): &(&HeldStatement, &Holding)| Exhibit {
            receipt: receipt(entry, holding),
            held_by: entry.holders & pool,
        };
        let times = evidence.clone().map(|(_, holding)| holding.when.at);
        Proof {
            culprit: finding.case.signer,
            offence,
            at: times.max().unwrap_or(Time::ZERO),
            statements: evidence.map(exhibit).collect(),
            description: (offence.describe)(self, &statements),
            witnesses: finding.witnesses,
        }
    }
}

fn receipt(entry: &HeldStatement, holding: &Holding) -> Receipt {
    Receipt {
        statement: entry.statement.clone(),
        holder: holding.holder,
        from: holding.from,
        at: holding.when.at,
        event: holding.when.event,
    }
}
