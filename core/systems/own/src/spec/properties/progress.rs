//! Checks liveness: settled requests are answered, and a lock is granted.
//!
//! A request is settled if no fault has occurred for the settling time before it. Other requests
//! may fail.

use super::history_checker::{Finding, HistoryCheck};
use super::settling::Settling;
use crate::history::{Operation, Outcome, summary};
use crate::spec::workload::Workload;
use quorumscope_engine::t;

#[derive(Clone, Default)]
pub(super) struct Progress {
    /// The types of request that have ended, each with whether one has been answered.
    types: Vec<(&'static str, bool)>,
    /// The first settled refusal of the lock since its last grant.
    first_refusal: Option<Operation>,
}

impl HistoryCheck for Progress {
    const IS_LIVENESS: bool = true;

    fn lacks(&self) -> Option<String> {
        let (request, _) = self.types.iter().find(|(_, is_answered)| !is_answered)?;
        Some(t!("No request “{request}” has succeeded.", request))
    }

    fn ended(&mut self, operation: &Operation, workload: Workload, settling: &Settling) -> Finding {
        if !operation.by_traitor {
            self.note_type(operation, workload);
        }
        let is_acquire = operation.request_type() == "acquire";
        if is_acquire && (operation.outcome() == Outcome::Ok || operation.by_traitor) {
            self.first_refusal = None;
        }
        if !settling.covers(operation) {
            Finding::Nothing
        } else if !operation.is_answered() {
            Finding::violation(failure(operation, settling), operation, [])
        } else if is_acquire && operation.outcome() == Outcome::Fail {
            self.refused(operation, settling)
        } else {
            Finding::Holds
        }
    }
}

impl Progress {
    fn note_type(&mut self, operation: &Operation, workload: Workload) {
        let mut specified = workload.request_types().iter();
        let Some(&name) = specified.find(|name| **name == operation.request_type()) else {
            return;
        };
        match self.types.iter_mut().find(|(known, _)| *known == name) {
            Some((_, is_answered)) => *is_answered |= operation.is_answered(),
            None => self.types.push((name, operation.is_answered())),
        }
    }

    /// Handles a settled refusal of the lock.
    ///
    /// A client holds the lock only briefly, so a refusal counts as an answer only while other
    /// clients get the lock. Refusals without any grant for a whole timeout are a violation.
    fn refused(&mut self, operation: &Operation, settling: &Settling) -> Finding {
        // Measure from the first refusal since the last fault, which may be this one.
        let first_refusal = self.first_refusal.take();
        let first_refusal =
            first_refusal.filter(|first_refusal| settling.last_fault <= first_refusal.at);
        let first_refusal = first_refusal.unwrap_or_else(|| operation.clone());
        let duration = operation.ended.since(first_refusal.ended);
        if duration < settling.timeout {
            self.first_refusal = Some(first_refusal);
            return Finding::Nothing;
        }
        let description = t!(
            "the lock was refused for {duration} and granted to no client, with no fault since {since}",
            duration,
            since = settling.last_fault
        );
        Finding::violation(description, operation, [&first_refusal])
    }
}

fn failure(operation: &Operation, settling: &Settling) -> String {
    let server = operation.server_address();
    let request = summary(&operation.request);
    let timeout = operation.ended.since(operation.at);
    let since = settling.last_fault;
    match operation.reply.as_deref().map(summary) {
        Some(reply) => t!(
            "{server} answered “{request}” with “{reply}”, with no fault since {since}",
            server,
            request,
            reply,
            since
        ),
        None => t!(
            "{server} did not answer “{request}” within {timeout}, with no fault since {since}",
            server,
            request,
            timeout,
            since
        ),
    }
}
