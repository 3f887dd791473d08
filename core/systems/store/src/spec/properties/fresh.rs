//! No stale reads: if quorums overlap, no read returns an overwritten value.

use super::why_stale;
use crate::spec::settings;
use quorumscope_engine::check::common_properties::{self, Fresh};
use quorumscope_engine::check::consistency::has_siblings;
use quorumscope_engine::check::property::{
    CheckContext, Checker, Evaluation, EvaluationContext, Guarantee, Property,
};
use quorumscope_engine::declarations::wording::Declared;
use quorumscope_engine::model::protocol::Claim;
use quorumscope_engine::{t, text};

pub(super) const FRESH: Declared<Property> = common_properties::FRESH
    .guarantee(|assumptions| why_stale(assumptions).unwrap_or(Guarantee::Promised))
    .checker(|scenario| {
        let timeout = settings::read(&scenario.settings, &scenario.membership).timeout;
        Box::new(StaleReadChecker {
            register: Fresh::checker(timeout),
            read: false,
            siblings: false,
        })
    })
    .violation(text!("Stale read"));

/// Checks the reads that return one value.
#[derive(Clone, Debug)]
struct StaleReadChecker {
    register: Box<dyn Checker>,
    /// Whether a read has completed.
    read: bool,
    /// Whether a read has returned siblings.
    siblings: bool,
}

impl Checker for StaleReadChecker {
    fn boxed(&self) -> Box<dyn Checker> {
        Box::new(self.clone())
    }

    fn claim(&mut self, claim: &Claim, context: &mut CheckContext<'_>) {
        let Claim::Answered { op, result, .. } = claim else {
            return;
        };
        self.read |= op.read;
        if has_siblings(*result) {
            self.siblings = true;
        } else {
            self.register.claim(claim, context);
        }
    }

    fn evaluate(&mut self, _: &EvaluationContext<'_>) -> Option<Evaluation> {
        Some(Evaluation {
            checked: self.read && !self.siblings,
            violations: Vec::new(),
        })
    }

    fn why_unchecked(&self) -> Option<String> {
        let why = if self.siblings {
            t!(
                "A read returned siblings, and only reads of a single value are checked, none of which was stale."
            )
        } else {
            t!("No read has completed.")
        };
        Some(why.into())
    }
}
