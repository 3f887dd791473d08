//! Once somebody has read a new value, nobody reads the old one any more.

use super::misses;
use crate::consistency::has_siblings;
use crate::outlook::Outlook;
use crate::promise::{Given, Hearing, Judge, Promise, Witness};
use crate::promises;
use crate::protocol::Claim;
use crate::say::{Fields, say};
use crate::systems::store::spec::settings;
use crate::t;

pub(super) const ATOMIC: Promise = Promise {
    given,
    judge: |scenario| Box::new(OneValue((promises::ATOMIC.judge)(scenario))),
    ..promises::ATOMIC
};

fn given(outlook: &Outlook) -> Given {
    let settings = settings::read(&outlook.settings, &outlook.cast);
    if settings.vectors() {
        let why = "With vector clocks, a read may return several concurrent versions.";
        return Given::Never(t(why).into());
    }
    if !settings.primary && !settings.write_back {
        let why = "Without write-back, one read may return a write in progress, and a later read the old value.";
        return Given::Never(t(why).into());
    }
    misses(outlook).unwrap_or(Given::Promised)
}

/// The judge of a register, to which a read of several values is a violation.
#[derive(Clone, Debug)]
struct OneValue(Box<dyn Judge>);

impl Judge for OneValue {
    fn boxed(&self) -> Box<dyn Judge> {
        Box::new(self.clone())
    }

    fn claim(&mut self, claim: &Claim, hearing: &mut Hearing<'_>) {
        match claim {
            Claim::Answered { op, result, .. } if has_siblings(*result) => {
                let fields = Fields::new(&hearing.cast)
                    .node("who", op.client)
                    .text("op", op.to_string());
                let says = "{who} read siblings with {op}, but a linearizable register has one value at a time";
                hearing.breaks.push(Witness {
                    at: hearing.now,
                    nodes: vec![op.client],
                    sequence: 0,
                    values: Vec::new(),
                    says: say(says, &fields).text,
                });
            }
            _ => self.0.claim(claim, hearing),
        }
    }

    fn why_unchecked(&self) -> Option<String> {
        Some(t!("No operation has completed.").into())
    }
}
