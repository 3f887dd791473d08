//! The properties, and their checkers.

use crate::message::echo_of;
use quorumscope_core::engine::check::property::{
    CheckContext, Checker, ClaimFilter, Guarantee, Property, Witness,
};
use quorumscope_core::engine::model::protocol::Claim;

pub(super) const ALL: &[&Property] = &[&TRUE_ECHO];

const TRUE_ECHO: Property = Property::builder("true-echo")
    .description("A client accepts only the value that it sent.")
    .source("RFC 862")
    .severity(8)
    .guarantee(|assumptions| match assumptions.active_byzantine {
        0 => Guarantee::Promised,
        _ => Guarantee::NotNow("A Byzantine server may send the first echo.".into()),
    })
    .claims(&[ClaimFilter::Answered])
    .checker(|_| Box::new(TrueEcho));

#[derive(Clone, Debug)]
struct TrueEcho;

impl Checker for TrueEcho {
    fn boxed(&self) -> Box<dyn Checker> {
        Box::new(self.clone())
    }

    fn claim(&mut self, claim: &Claim, context: &mut CheckContext<'_>) {
        let Claim::Answered { op, result, .. } = claim else {
            return;
        };
        if *result != echo_of(*op) {
            context.breaks.push(Witness {
                at: context.now,
                nodes: vec![op.client],
                sequence: 0,
                values: vec![op.to_string()],
                says: format!(
                    "{} accepted a wrong echo for {op}",
                    context.membership.name(op.client)
                ),
            });
        }
    }
}
