//! No read returns an overwritten value, if quorums overlap.

use super::misses;
use crate::consistency::has_siblings;
use crate::promise::{Given, Hearing, Judge, Promise, Settled, Settling};
use crate::promises::{self, Fresh};
use crate::protocol::Claim;
use crate::systems::store::spec::settings;
use crate::t;

pub(super) const FRESH: Promise = Promise {
    given: |outlook| misses(outlook).unwrap_or(Given::Promised),
    judge: |scenario| {
        let timeout = settings::read(&scenario.settings, &scenario.cast).timeout;
        Box::new(SingleValues {
            register: Fresh::judge(timeout),
            read: false,
            siblings: false,
        })
    },
    ..promises::FRESH
};

/// Checks the reads that return one value.
#[derive(Clone, Debug)]
struct SingleValues {
    register: Box<dyn Judge>,
    /// Whether a read has completed.
    read: bool,
    /// Whether one has returned siblings.
    siblings: bool,
}

impl Judge for SingleValues {
    fn boxed(&self) -> Box<dyn Judge> {
        Box::new(self.clone())
    }

    fn claim(&mut self, claim: &Claim, hearing: &mut Hearing<'_>) {
        let Claim::Answered { op, result, .. } = claim else {
            return;
        };
        self.read |= op.read;
        match has_siblings(*result) {
            true => self.siblings = true,
            false => self.register.claim(claim, hearing),
        }
    }

    fn settle(&mut self, _: &Settling<'_>) -> Option<Settled> {
        Some(Settled {
            judged: self.read && !self.siblings,
            breaks: Vec::new(),
        })
    }

    fn why_unchecked(&self) -> Option<String> {
        let why = match self.siblings {
            true => t!(
                "A read returned siblings, and only reads of a single value are checked. None of those was stale."
            ),
            false => t!("No read has completed."),
        };
        Some(why.into())
    }
}
