//! Linearizability: once a read has returned a new value, no later read returns an older one.

use super::why_stale;
use crate::spec::settings;
use quorumscope_engine::check::assumptions::FaultAssumptions;
use quorumscope_engine::check::common_properties;
use quorumscope_engine::check::consistency::has_siblings;
use quorumscope_engine::check::property::{CheckContext, Checker, Guarantee, Property, Witness};
use quorumscope_engine::model::protocol::Claim;
use quorumscope_engine::t;
use quorumscope_engine::text::template::{Fields, say};

pub(super) const ATOMIC: Property =
    common_properties::ATOMIC
        .guarantee(guarantee)
        .checker(|scenario| {
            Box::new(LinearizabilityChecker((common_properties::ATOMIC.checker)(
                scenario,
            )))
        });

/// Returns whether linearizability is guaranteed under these assumptions, and if not, why.
fn guarantee(assumptions: &FaultAssumptions) -> Guarantee {
    let settings = settings::read(&assumptions.settings, &assumptions.membership);
    if settings.vectors() {
        let why = "With vector clocks, a read may return several concurrent versions.";
        return Guarantee::Never(t(why).into());
    }
    // If quorums need not overlap, `why_stale` reports that more basic cause.
    let quorums_overlap = settings.r + settings.w > settings.replicas;
    if !settings.primary && !settings.write_back && quorums_overlap {
        let why = "Without write-back, one read may return a write in progress, and a later read the old value.";
        return Guarantee::Never(t(why).into());
    }
    why_stale(assumptions).unwrap_or(Guarantee::Promised)
}

/// Wraps the register checker; a read that returns siblings is also a violation.
#[derive(Clone, Debug)]
struct LinearizabilityChecker(Box<dyn Checker>);

impl Checker for LinearizabilityChecker {
    fn boxed(&self) -> Box<dyn Checker> {
        Box::new(self.clone())
    }

    fn claim(&mut self, claim: &Claim, context: &mut CheckContext<'_>) {
        match claim {
            Claim::Answered { op, result, .. } if has_siblings(*result) => {
                let fields = Fields::new(&context.membership)
                    .node("who", op.client)
                    .text("op", op.to_string());
                let template = "{who} read siblings with {op}, but a linearizable register has one value at a time";
                context.breaks.push(Witness {
                    at: context.now,
                    nodes: vec![op.client],
                    sequence: 0,
                    values: Vec::new(),
                    says: say(template, &fields).text,
                });
            }
            _ => self.0.claim(claim, context),
        }
    }

    fn why_unchecked(&self) -> Option<String> {
        Some(t!("No operation has completed.").into())
    }
}
