//! The property `no-errors`: no server's program fails.
//!
//! A server passes each step to the checker, and then claims the stage `STOPPED` if the step
//! failed. Running out of memory on the user's device is not the program's fault, so it leaves the
//! property unchecked.

use crate::spec::stages::index::STOPPED;
use quorumscope_engine::base::time::Time;
use quorumscope_engine::check::property::{
    CheckContext, Checker, ClaimFilter, Evaluation, EvaluationContext, Guarantee, Property, Witness,
};
use quorumscope_engine::declarations::wording::Declared;
use quorumscope_engine::model::protocol::{Claim, NodeId};
use quorumscope_engine::{t, text};
use quorumscope_sandbox::{Address, Failure, FailureKind, Step};
use std::any::Any;

pub(crate) const NO_ERRORS: Declared<Property> = Property::builder("no-errors")
    .title(text!("No program errors"))
    .description("No correct server stops with an error or exceeds a limit.")
    .source("Kingsbury, Maelstrom: protocol and workloads")
    .severity(10)
    .guarantee(|_| Guarantee::Promised)
    .claims(&[ClaimFilter::Reached])
    .checker(|_| Box::new(NoErrors::default()))
    .violation(text!("Program error"));

#[derive(Clone, Default)]
struct NoErrors {
    /// A failure that waits for its server to report that it has stopped.
    pending: Option<Witness>,
    has_run: bool,
    /// Whether the machine had no memory for a server.
    is_cut_short: bool,
}

impl Checker for NoErrors {
    fn boxed(&self) -> Box<dyn Checker> {
        Box::new(self.clone())
    }

    fn informed(&mut self, now: Time, node: NodeId, fact: &dyn Any) {
        let Some(step) = fact.downcast_ref::<Step>() else {
            return;
        };
        self.has_run = true;
        if let Some(failure) = &step.failure {
            if failure.kind == FailureKind::Machine {
                self.is_cut_short = true;
                return;
            }
            self.pending = Some(Witness {
                at: now,
                nodes: vec![node],
                sequence: 0,
                values: Vec::new(),
                says: describe(node, failure),
            });
        }
    }

    fn claim(&mut self, claim: &Claim, context: &mut CheckContext<'_>) {
        if let Claim::Reached { stage: STOPPED, .. } = claim {
            context.breaks.extend(self.pending.take());
        }
    }

    fn evaluate(&mut self, _: &EvaluationContext<'_>) -> Option<Evaluation> {
        Some(Evaluation {
            checked: self.has_run && !self.is_cut_short,
            violations: Vec::new(),
        })
    }

    fn why_unchecked(&self) -> Option<String> {
        (self.is_cut_short).then(|| t!("This device has run out of memory.").into())
    }
}

fn describe(node: NodeId, failure: &Failure) -> String {
    let name = Address::Server(node.0.into()).to_string();
    let start = match failure.file.as_ref().zip(failure.line) {
        Some((file, line)) => t!(
            "{name} stopped at {place}",
            name,
            place = format!("{file}:{line}")
        ),
        None => t!("{name} stopped", name),
    };
    let message = failure.message.replace(char::is_control, " ");
    format!("{start}: {}", message.trim_end_matches('.'))
}
