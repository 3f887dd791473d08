//! Checks that clients accept only results that a correct node computed.
//!
//! A client may legitimately accept a result before any correct node has executed the request. The
//! result may be tentative, or a traitor may have been the first to compute it. The checker keeps
//! such a result, and compares it when a correct node executes that request or skips it. Until
//! then, the property counts as unchecked.
//!
//! Any other reply that precedes the execution is an immediate violation.

use super::fresh::{describe_write, operation, write_of};
use crate::check::assumptions::FaultAssumptions;
use crate::check::property::{
    ByzantineEvent, CheckContext, Checker, ClaimFilter, Evaluation, EvaluationContext, Property,
    Witness,
};
use crate::model::protocol::{AuthenticatedSender, Claim, Op};
use crate::scenario::Scenario;
use crate::text::template::{Fields, say};
use crate::{t, text};
use litemap::LiteMap;

/// The property of correct replies, for systems that compute a result before a client accepts it.
pub const ANSWER: Property = Property {
    name: text!("answer"),
    title: text!("Correct replies"),
    description: "A client accepts only a result that a correct node computed. Reads that bypass the log are \
        exempt.",
    source: "Schneider, Implementing fault-tolerant services using the state machine approach, Computing Surveys 1990",
    severity: 8,
    guarantee: FaultAssumptions::reply_guarantee,
    claims: &[ClaimFilter::Applied, ClaimFilter::Answered],
    checker: |scenario| reply_checker(scenario, false),
};

/// The maximum number of accepted results that can await confirmation. Beyond this, the oldest is
/// dropped.
const MAX_UNCONFIRMED: usize = 256;

/// Creates the checker of [`ANSWER`] for a system whose early replies to reads may be tentative.
///
/// Early replies to reads normally bypass the log and are exempt. If `orders_reads` is set, every
/// read goes through the log, so none is exempt.
#[must_use]
pub fn reply_checker(scenario: &Scenario, orders_reads: bool) -> Box<dyn Checker> {
    Box::new(CorrectReplies {
        orders_reads,
        stores_keys: scenario.stores_keys(),
        ..CorrectReplies::default()
    })
}

/// For each session, the number of its last executed request and the results computed for it.
#[derive(Clone, Debug, Default)]
struct LastResults(LiteMap<u32, (u32, Vec<u64>)>);

impl LastResults {
    #[inline]
    fn record(&mut self, op: Op, result: u64) {
        match self.0.get_mut(&op.session()) {
            None => {
                self.0.insert(op.session(), (op.number, vec![result]));
            }
            Some((number, results)) if *number == op.number && !results.contains(&result) => {
                results.push(result);
            }
            Some((number, results)) if *number < op.number => {
                *number = op.number;
                results.clear();
                results.push(result);
            }
            Some(_) => {}
        }
    }

    /// Returns the results computed for `op`, if it is the last executed request of its session.
    fn of(&self, op: Op) -> Option<&[u64]> {
        let (number, results) = self.0.get(&op.session())?;
        (*number == op.number).then_some(results.as_slice())
    }
}

/// An accepted result whose request no correct node has executed yet.
#[derive(Clone, Copy, Debug)]
struct Unconfirmed {
    op: Op,
    result: u64,
    /// Whether a traitor computed this result. If so, correct nodes may receive the request's
    /// effect through a state transfer, and never execute it themselves.
    is_computed_by_traitor: bool,
}

/// The checker of [`ANSWER`].
#[derive(Clone, Debug, Default)]
struct CorrectReplies {
    orders_reads: bool,
    /// Whether the system stores keys, in which case the result of a read identifies a write.
    stores_keys: bool,
    by_correct: LastResults,
    by_traitors: LastResults,
    unconfirmed: Vec<Unconfirmed>,
    has_claim: bool,
    /// Whether a result was dropped for lack of room, and so will never be compared.
    has_evicted: bool,
}

impl Checker for CorrectReplies {
    fn boxed(&self) -> Box<dyn Checker> {
        Box::new(self.clone())
    }

    fn overheard(&mut self, _: AuthenticatedSender, event: ByzantineEvent<'_>) {
        if let ByzantineEvent::Claim(Claim::Applied { ops, results, .. }, _) = event {
            for (op, result) in ops.iter().zip(results.iter()) {
                self.by_traitors.record(*op, *result);
                for reply in &mut self.unconfirmed {
                    reply.is_computed_by_traitor |= reply.op == *op && reply.result == *result;
                }
            }
        }
    }

    fn evaluate(&mut self, _: &EvaluationContext<'_>) -> Option<Evaluation> {
        Some(Evaluation {
            checked: self.has_claim && !self.has_evicted && !self.awaits_execution(),
            violations: Vec::new(),
        })
    }

    fn why_unchecked(&self) -> Option<String> {
        if self.has_evicted {
            let why = t!("Too many accepted results awaited execution at once to check them all.");
            return Some(why.into());
        }
        let why =
            t!("A client has accepted a tentative result that no correct node has confirmed yet.");
        self.awaits_execution().then(|| why.into())
    }

    fn claim(&mut self, claim: &Claim, context: &mut CheckContext<'_>) {
        self.has_claim = true;
        match claim {
            Claim::Applied { ops, results, .. } => self.record_results(ops, results, context),
            Claim::Answered {
                op, result, early, ..
            } => {
                self.check_reply(*op, *result, *early, context);
            }
            _ => {}
        }
    }
}

impl CorrectReplies {
    /// Returns whether an accepted result is still waiting for some node to compute it. A traitor's
    /// execution counts as evidence, since no correct node may ever repeat it.
    fn awaits_execution(&self) -> bool {
        self.unconfirmed
            .iter()
            .any(|reply| !reply.is_computed_by_traitor)
    }

    /// Records results that a correct node computed, and checks the replies that preceded them.
    fn record_results(&mut self, ops: &[Op], results: &[u64], context: &mut CheckContext<'_>) {
        for (op, result) in ops.iter().zip(results) {
            self.by_correct.record(*op, *result);
            self.unconfirmed.retain(|reply| {
                if reply.op.session() != op.session() || reply.op.number > op.number {
                    return true;
                }
                // A session's requests execute in order, so if the reply is to an earlier request,
                // that request has been skipped.
                let correct_result = (reply.op.number == op.number).then_some(*result);
                // The reply to a skipped request is accepted only if a traitor computed its result.
                let is_confirmed = correct_result
                    .map_or(reply.is_computed_by_traitor, |correct_result| {
                        correct_result == reply.result
                    });
                if !is_confirmed {
                    report(
                        reply.op,
                        reply.result,
                        correct_result,
                        self.stores_keys,
                        context,
                    );
                }
                false
            });
        }
    }

    /// Checks that a correct node computed the accepted result. If it is too early to tell, the
    /// result is kept for a later check.
    fn check_reply(&mut self, op: Op, result: u64, early: bool, context: &mut CheckContext<'_>) {
        // An early reply to a read has bypassed the log, so it is exempt.
        if early && op.read && !self.orders_reads {
            return;
        }
        if let Some(correct) = self.by_correct.of(op) {
            if !correct.contains(&result) {
                report(
                    op,
                    result,
                    correct.first().copied(),
                    self.stores_keys,
                    context,
                );
            }
            return;
        }
        // No correct node has executed the request yet. The check can wait only if the reply is
        // tentative, or if a traitor has computed the result.
        let by_traitors = self.by_traitors.of(op).unwrap_or_default();
        let is_computed_by_traitor = by_traitors.contains(&result);
        if !early && !is_computed_by_traitor {
            return report(op, result, None, self.stores_keys, context);
        }
        if self.unconfirmed.len() == MAX_UNCONFIRMED {
            self.unconfirmed.remove(0);
            self.has_evicted = true;
        }
        self.unconfirmed.push(Unconfirmed {
            op,
            result,
            is_computed_by_traitor,
        });
    }
}

/// Reports that a client accepted the wrong `result`. `correct` is the result that a correct node
/// computed, if any.
#[cold]
fn report(
    op: Op,
    result: u64,
    correct: Option<u64>,
    stores_keys: bool,
    context: &mut CheckContext<'_>,
) {
    let is_known = |write| operation(context.event_log, write, context.now).is_some();
    // The result of a read is described as a write, unless it identifies a write that was never
    // issued.
    let name = |result: u64| {
        if stores_keys && op.read && write_of(result).is_none_or(is_known) {
            describe_write(write_of(result))
        } else {
            format!("{result:016x}")
        }
    };
    let honest = correct.map(name);
    let fields = Fields::new(&context.membership)
        .node("who", op.client)
        .text("op", op.to_string())
        .text("result", name(result))
        .maybe("honest", honest.clone());
    let template = match honest {
        Some(_) => "{who} accepted {result} for {op}; the correct result is {honest}",
        None => "{who} accepted {result} for {op}, which no correct node had executed",
    };
    let values = vec![honest.unwrap_or_else(|| "none".into()), name(result)];
    context.breaks.push(Witness {
        at: context.now,
        nodes: vec![op.client],
        sequence: 0,
        values,
        says: say(template, &fields).text,
    });
}
