//! The checker that compares each accepted response with the true echo.

use crate::message::echo_of;
use quorumscope_core::engine::check::property::{CheckContext, Checker, Witness};
use quorumscope_core::engine::model::protocol::Claim;

#[derive(Clone, Debug)]
pub(super) struct TrueEcho;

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
