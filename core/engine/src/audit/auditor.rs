//! The auditor: what one transcript shows, and what several show together.

use super::transcripts::{Case, HeldStatement, Holding, Transcripts};
use super::{Offence, Servers, Statement, StatementKind};
use crate::base::time::Time;
use crate::model::protocol::{Kind, NodeId, Op};
use crate::scenario::Scenario;
use crate::trace::EventId;
use serde_json::Value;

/// The transcripts of a run so far, and the offences in them.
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
    /// The node whose transcript it entered.
    pub holder: NodeId,
    /// The sender of the message that carried it; the holder itself, if it sent that message.
    pub from: NodeId,
    /// When that message was sent or delivered.
    pub at: Time,
    /// The event of that.
    pub event: EventId,
}

/// The first time that a node's timer expired on a leader [2].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Suspicion {
    /// The node whose timer expired.
    pub by: NodeId,
    /// The leader.
    pub of: NodeId,
    /// The view or round that it led.
    pub view: u32,
    /// When the timer expired.
    pub at: Time,
    /// The event of that.
    pub event: EventId,
}

/// One statement of a proof.
#[derive(Clone, Debug, PartialEq)]
#[non_exhaustive]
pub struct Exhibit {
    /// The statement, as the first node of the pool received it.
    pub receipt: Receipt,
    /// The nodes of the pool that hold it.
    pub held_by: Servers,
}

/// Statements that show an offence.
#[derive(Clone, Debug, PartialEq)]
#[non_exhaustive]
pub struct Proof {
    /// Their signer.
    pub culprit: NodeId,
    /// The offence.
    pub offence: &'static Offence,
    /// When the pool first held them all.
    pub at: Time,
    /// The statements.
    pub statements: Vec<Exhibit>,
    /// What they show, as a sentence.
    pub description: String,
    /// The nodes of the pool whose transcript alone shows this offence of the culprit.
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

    /// The scenario of the run.
    #[must_use]
    pub const fn scenario(&self) -> &'a Scenario {
        self.scenario
    }

    /// The servers that hand in their transcripts: those that are not Byzantine [5].
    #[must_use]
    pub const fn correct(&self) -> Servers {
        self.correct
    }

    /// Whether statements are signed, and so convince anybody [4].
    #[must_use]
    pub const fn is_signed(&self) -> bool {
        self.transcripts.is_signed
    }

    /// A node's transcript, in the order in which it came to hold the statements [1].
    #[must_use]
    pub fn transcript(&self, node: NodeId) -> Vec<Receipt> {
        let own = self.transcripts.holdings.iter();
        let own = own.filter(|it| it.holder == node);
        own.filter_map(|it| Some(receipt(self.transcripts.entry(it.entry)?, it)))
            .collect()
    }

    /// Whether the transcript of one of these nodes has a statement.
    pub(super) fn holds_statements(&self, nodes: Servers) -> bool {
        let mut all = self.transcripts.holdings.iter();
        all.any(|it| nodes.contains(it.holder))
    }

    /// The first suspicion of a node against each other one, earliest first [2].
    pub fn suspicions(&self, node: NodeId) -> impl Iterator<Item = &'a Suspicion> + use<'a> {
        let all = self.transcripts.suspicions.iter();
        all.filter(move |suspicion| suspicion.by == node)
    }

    /// The nodes that a node suspects [2].
    #[must_use]
    pub fn suspects(&self, node: NodeId) -> Servers {
        self.suspicions(node)
            .map(|suspicion| suspicion.of)
            .collect()
    }

    /// The nodes of which a node's own transcript holds an offence [3].
    #[must_use]
    pub fn knows(&self, node: NodeId) -> Servers {
        self.known_to_any(Servers::of(node))
    }

    /// The nodes that at least one of these nodes [knows](Self::knows) to be faulty.
    #[must_use]
    pub fn known_to_any(&self, nodes: Servers) -> Servers {
        self.signers(|case| !(self.sole_holders(case) & nodes).is_empty())
    }

    /// The nodes that a node can prove faulty on its own [4].
    #[must_use]
    pub fn proves(&self, node: NodeId) -> Servers {
        if self.is_signed() {
            self.knows(node)
        } else {
            Servers::NONE
        }
    }

    /// The nodes that the pooled transcripts of these nodes prove faulty [5, 6].
    #[must_use]
    pub fn culprits(&self, pool: Servers) -> Servers {
        self.signers(|case| {
            let entries = self.transcripts.entries_of(case);
            let held = entries.filter(|entry| !(entry.holders & pool).is_empty());
            self.is_signed() && held.count() >= case.needs() && self.stands(case, pool)
        })
    }

    /// Whether these statements are one proof, no more and no less, given these transcripts.
    #[must_use]
    pub fn is_proof(&self, picked: &[Statement], pool: Servers) -> bool {
        let is_shown = |case: &Case| {
            let entries = self.transcripts.entries_of(case);
            let held = entries.filter(|entry| picked.contains(&entry.statement));
            picked.len() == case.needs() && held.count() == case.needs() && self.stands(case, pool)
        };
        self.is_signed() && !self.signers(is_shown).is_empty()
    }

    /// The first proof for each culprit and offence in these transcripts, by culprit.
    #[must_use]
    pub fn proofs(&self, pool: Servers) -> Vec<Proof> {
        if self.is_signed() {
            self.offences(pool, |case| self.stands(case, pool))
        } else {
            Vec::new()
        }
    }

    /// Why a node [knows](Self::knows) others to be faulty. Without signatures, these statements
    /// convince nobody else.
    #[must_use]
    pub fn known_offences(&self, node: NodeId) -> Vec<Proof> {
        self.offences(Servers::of(node), |case| {
            !self.offence(case).needs_all_transcripts()
        })
    }

    /// The kinds of message that this audit does not examine, and of which a false one has been
    /// delivered. The simulator knows this, and the auditor does not: no finding depends on it.
    #[must_use]
    pub fn unexamined_lies(&self) -> Vec<&'static Kind> {
        let kinds = self.scenario.spec.kinds;
        let forged = self.transcripts.forged_kinds.iter();
        forged
            .filter_map(|kind| kinds.get(usize::from(*kind)))
            .filter(|kind| self.transcripts.declared.unexamined.contains(&kind.name))
            .collect()
    }

    /// The kind of a statement.
    #[must_use]
    pub fn kind(&self, statement: &Statement) -> &'static StatementKind {
        &self.transcripts.declared.kinds[usize::from(statement.kind)]
    }

    /// The requests that a digest stands for, if some message has carried them.
    #[must_use]
    pub fn requests(&self, digest: u64) -> Option<&'a [Op]> {
        self.transcripts.values.get(digest).map(|value| &**value)
    }

    /// The name of a statement's value, if it has one.
    #[must_use]
    pub fn value_name(&self, statement: &Statement) -> Option<String> {
        (self.transcripts.declared.value_name)(self, statement)
    }

    /// A statement in words, without its signer.
    #[must_use]
    pub fn describe(&self, statement: &Statement) -> String {
        (self.transcripts.declared.describe)(self, statement)
    }

    /// The system's own fields of a statement, as a JSON object.
    #[must_use]
    pub fn details(&self, statement: &Statement) -> Value {
        (self.transcripts.declared.details)(self, statement)
    }

    /// The signers of the cases that `is_shown` accepts.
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

    /// Whether the statements of a case are an offence, as far as this pool can tell. A transcript
    /// that is missing from it might hold the quorum that justifies them [6].
    fn stands(&self, case: &Case, pool: Servers) -> bool {
        let quorum = self.scenario.votes().quorum;
        !self.offence(case).needs_all_transcripts()
            || self.correct.without(pool).is_empty()
                && !self.transcripts.justifies(case, pool, quorum)
    }

    /// The nodes whose transcript alone shows a case.
    fn sole_holders(&self, case: &Case) -> Servers {
        if self.offence(case).needs_all_transcripts() {
            return Servers::NONE;
        }
        let mut one = Servers::NONE;
        let mut two = Servers::NONE;
        for entry in self.transcripts.entries_of(case) {
            two = two | (one & entry.holders);
            one = one | entry.holders;
        }
        if case.needs() == 1 { one } else { two }
    }

    /// The statements of a case that the pool held first; `None` if it holds too few.
    fn finding(&self, case: &'a Case, pool: Servers) -> Option<Finding<'a>> {
        let entries = self.transcripts.entries_of(case);
        let held = |entry| Some((entry, self.transcripts.first_holding(entry, pool)?));
        let mut evidence: Vec<(&HeldStatement, &Holding)> = Vec::new();
        for next in entries.filter_map(held) {
            let is_before = |it: &(_, &Holding)| it.1.when.event <= next.1.when.event;
            let place = evidence.partition_point(|it| !case.is_unordered() || is_before(it));
            evidence.insert(place, next);
            evidence.truncate(case.needs());
        }
        let event = evidence.iter().map(|(_, it)| it.when.event).max()?;
        (evidence.len() == case.needs()).then(|| Finding {
            case,
            event,
            evidence,
            witnesses: self.sole_holders(case) & pool,
        })
    }

    /// The first evidence for each signer and offence in these transcripts, of the cases that count.
    fn offences(&self, pool: Servers, counts: impl Fn(&Case) -> bool) -> Vec<Proof> {
        let key = |finding: &Finding<'_>| (finding.case.signer, finding.case.offence);
        let mut first: Vec<Finding<'_>> = Vec::new();
        let cases = self.transcripts.cases.iter().filter(|case| counts(case));
        for found in cases.filter_map(|case| self.finding(case, pool)) {
            match first.binary_search_by_key(&key(&found), key) {
                Err(place) => first.insert(place, found),
                Ok(place) => {
                    let witnesses = first[place].witnesses | found.witnesses;
                    if found.event < first[place].event {
                        first[place] = found;
                    }
                    first[place].witnesses = witnesses;
                }
            }
        }
        first.iter().map(|it| self.proof(it, pool)).collect()
    }

    fn proof(&self, finding: &Finding<'_>, pool: Servers) -> Proof {
        let offence = self.offence(finding.case);
        let evidence = finding.evidence.iter();
        let statements: Vec<_> = evidence.clone().map(|(it, _)| &it.statement).collect();
        let exhibit = |(entry, holding): &(&HeldStatement, &Holding)| Exhibit {
            receipt: receipt(entry, holding),
            held_by: entry.holders & pool,
        };
        let times = evidence.clone().map(|(_, it)| it.when.at);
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
