//! The two properties that the audit adds to a run, and their checkers.
//!
//! These properties judge the audit itself: it must never accuse a correct node, and it must find
//! enough culprits after a *fork*, which is a violation of agreement. Unlike the auditor, the
//! checkers therefore know who is Byzantine. They receive the auditor's conclusions through
//! `brief`.

use super::{Audit, Proof, Servers};
use crate::base::time::Time;
use crate::check::assumptions::FaultAssumptions;
use crate::check::common_properties::AGREEMENT;
use crate::check::monitor::Monitor;
use crate::check::property::{
    Checker, Evaluation, EvaluationContext, Guarantee, Property, RunStatus, Witness,
};
use crate::model::protocol::NodeId;
use crate::{t, text};
use std::any::Any;

/// The property that the audit accuses no correct node.
pub const NO_FALSE_ACCUSATION: Property = Property::builder("no-false-accusation")
    .title(text!("No false accusation"))
    .description("Every culprit, and every node known to be faulty, is Byzantine.")
    .source("Haeberlen, Kouznetsov & Druschel, PeerReview, SOSP 2007")
    .severity(2)
    .guarantee(intact_disks)
    .checker(|_| Box::new(NoFalseAccusation::default()));

/// The property that, after a fork, the audit exposes at least as many nodes as two quorums share.
pub const ACCOUNTABLE_SAFETY: Property = Property::builder("accountable-safety")
    .title(text!("Accountable safety"))
    .description(
        "If agreement is violated, the audit proves at least as many nodes faulty as two quorums \
            share, and at least one.",
    )
    .source("Sheng, Wang, Nayak, Kannan & Viswanath, BFT protocol forensics, CCS 2021")
    .severity(1)
    .guarantee(accountable_safety)
    .checker(|scenario| {
        Box::new(AccountableSafety {
            needed: scenario.votes().overlap().max(1).unsigned_abs() as u32,
            ..AccountableSafety::default()
        })
    });

/// Gives a guarantee that holds as long as no node has lost persistent state.
fn intact_disks(assumptions: &FaultAssumptions) -> Guarantee {
    match assumptions.state_loss_count {
        0 => Guarantee::Promised,
        _ => Guarantee::NotNow(
            t!("A node that has lost writes to its disk may contradict itself, like a traitor.")
                .into(),
        ),
    }
}

/// Returns whether theory guarantees [`ACCOUNTABLE_SAFETY`], assuming that statements are signed.
#[must_use]
pub fn accountable_safety(assumptions: &FaultAssumptions) -> Guarantee {
    let quorums = assumptions.quorums;
    if quorums.overlap() <= 0 {
        let why = t!("Two quorums need not intersect, so a fork needs no culprit.");
        Guarantee::Never(why.into())
    } else if assumptions.byzantine >= quorums.quorum {
        let why = t!("The traitors alone are a quorum, and need not show anybody their evidence.");
        Guarantee::NotNow(why.into())
    } else {
        intact_disks(assumptions)
    }
}

/// The conclusions of an audit that the checkers need.
#[derive(Clone, Debug, Default)]
struct Findings {
    culprits: Servers,
    /// A proof against each correct node that the pool proves faulty, or that some correct node
    /// knows to be faulty.
    false_accusations: Vec<Proof>,
    /// When agreement was first violated between nodes that are still correct.
    fork: Option<Time>,
    /// Whether the correct nodes hold any statement.
    has_evidence: bool,
}

/// Tells the checkers what the auditor has found.
pub(super) fn brief(audit: &Audit<'_>, monitor: &mut Monitor) {
    let correct = audit.correct();
    let culprits = audit.culprits(correct);
    // Collect one proof against each wrongly accused node, sorted by time.
    let mut wronged = (culprits | audit.known_to_any(correct)) & correct;
    let mut false_accusations = Vec::new();
    if !wronged.is_empty() {
        let known = correct.iter().flat_map(|node| audit.known_offences(node));
        for proof in audit.proofs(correct).into_iter().chain(known) {
            if wronged.contains(proof.culprit) {
                wronged = wronged.without(Servers::of(proof.culprit));
                let place = false_accusations.partition_point(|other: &Proof| other.at <= proof.at);
                false_accusations.insert(place, proof);
            }
        }
    }
    let statuses = monitor.statuses().iter();
    let agreement = statuses.filter(|status| status.promise.name == AGREEMENT.name);
    let mut forks = agreement.flat_map(|status| &status.witnesses);
    // A node that became Byzantine afterwards withholds its side of the fork.
    let fork = forks.find(|fork| fork.nodes.iter().all(|node| correct.contains(*node)));
    let findings = Findings {
        culprits,
        false_accusations,
        fork: fork.map(|fork| fork.at),
        has_evidence: audit.holds_statements(correct),
    };
    monitor.inform(Time::ZERO, NodeId(0), &findings);
}

/// The checker of [`NO_FALSE_ACCUSATION`].
#[derive(Clone, Default)]
struct NoFalseAccusation(Findings);

impl Checker for NoFalseAccusation {
    fn boxed(&self) -> Box<dyn Checker> {
        Box::new(self.clone())
    }

    fn informed(&mut self, _: Time, _: NodeId, fact: &dyn Any) {
        if let Some(findings) = fact.downcast_ref() {
            self.0.clone_from(findings);
        }
    }

    fn evaluate(&mut self, context: &EvaluationContext<'_>) -> Option<Evaluation> {
        let witness = |proof: &Proof| Witness {
            at: proof.at,
            nodes: vec![proof.culprit],
            sequence: 0,
            values: Vec::new(),
            says: t!(
                "{who} is not Byzantine, but its messages show an offence: {offence}",
                who = context.membership.name(proof.culprit),
                offence = t(proof.offence.title)
            ),
        };
        Some(Evaluation {
            checked: self.0.has_evidence,
            violations: self.0.false_accusations.iter().map(witness).collect(),
        })
    }

    fn why_unchecked(&self) -> Option<String> {
        Some(t!("No correct node holds a statement.").into())
    }
}

/// The checker of [`ACCOUNTABLE_SAFETY`].
#[derive(Clone, Default)]
struct AccountableSafety {
    needed: u32,
    findings: Findings,
    is_over: bool,
}

impl Checker for AccountableSafety {
    fn boxed(&self) -> Box<dyn Checker> {
        Box::new(self.clone())
    }

    fn informed(&mut self, _: Time, _: NodeId, fact: &dyn Any) {
        if let Some(findings) = fact.downcast_ref() {
            self.findings.clone_from(findings);
        }
    }

    fn observe(&mut self, status: &RunStatus) {
        self.is_over = status.is_over;
    }

    fn evaluate(&mut self, _: &EvaluationContext<'_>) -> Option<Evaluation> {
        let culprits = self.findings.culprits;
        let needed = self.needed;
        let is_short = culprits.len() < needed;
        // More evidence may still arrive, so too few culprits is a violation only once the run is
        // over.
        let fork = self.findings.fork.filter(|_| self.is_over || !is_short);
        let witness = |at| Witness {
            at,
            nodes: culprits.iter().collect(),
            sequence: 0,
            values: Vec::new(),
            says: t!(
                "agreement is violated, and the number of culprits is {count}, not at least {needed}",
                count = culprits.len(),
                needed
            ),
        };
        Some(Evaluation {
            checked: fork.is_some(),
            violations: Vec::from_iter(fork.filter(|_| is_short).map(witness)),
        })
    }

    fn why_unchecked(&self) -> Option<String> {
        let why = match self.findings.fork {
            Some(_) => t!("The culprits are counted when the run ends."),
            None => t!("No two correct nodes disagree, so nobody has to answer for a fork."),
        };
        Some(why.into())
    }
}
