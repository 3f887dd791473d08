//! A [`Checker`] made from a closure.

use super::{CheckContext, Checker, Witness};
use crate::model::protocol::{Claim, NodeId};

/// A checker that calls `check` with its state, and with each claim and the node that reports it.
/// For a violation, `check` returns what happened, as a clause without capital or full stop.
///
/// It receives the kinds of claim that the property lists in
/// [`claims`](super::PropertyBuilder::claims). Every snapshot clones `state`.
#[must_use]
pub fn checker_fn<S: Clone + 'static>(
    state: S,
    check: impl Fn(&mut S, NodeId, &Claim) -> Option<String> + Clone + 'static,
) -> Box<dyn Checker> {
    Box::new(Closure { state, check })
}

#[derive(Clone)]
struct Closure<S, F> {
    state: S,
    check: F,
}

impl<S, F> Checker for Closure<S, F>
where
    S: Clone + 'static,
    F: Fn(&mut S, NodeId, &Claim) -> Option<String> + Clone + 'static,
{
    fn boxed(&self) -> Box<dyn Checker> {
        Box::new(self.clone())
    }

    fn claim(&mut self, claim: &Claim, context: &mut CheckContext<'_>) {
        if let Some(says) = (self.check)(&mut self.state, context.node, claim) {
            context.breaks.push(Witness {
                at: context.now,
                nodes: vec![context.node],
                sequence: 0,
                values: Vec::new(),
                says,
            });
        }
    }
}
