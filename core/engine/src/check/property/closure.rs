//! Builds a [`Checker`] from a closure, for properties that only need to look at claims.

use super::{CheckContext, Checker, Witness};
use crate::model::protocol::{Claim, NodeId};

/// Creates a checker that calls `check` for each claim, with the checker's state and the reporting
/// node.
///
/// To report a violation, `check` returns what happened, as a clause without an initial capital or
/// a full stop.
///
/// The checker receives the kinds of claim that the property lists in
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
