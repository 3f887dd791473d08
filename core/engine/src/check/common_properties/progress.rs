//! Checks liveness: every request gets a response within a time bound, where theory guarantees one.
//!
//! A finite run cannot show that a response never comes, so the checker uses a deadline that the
//! system derives from its settings. While no bound applies, for example because there is no
//! quorum, the property is not checked.

use super::MAX_WITNESSES;
use crate::base::time::{Span, Time};
use crate::check::assumptions::FaultAssumptions;
use crate::check::property::{
    Checker, Evaluation, EvaluationContext, Property, RunStatus, Witness,
};
use crate::model::protocol::{NodeId, Op};
use crate::model::workload::CONCURRENCY;
use crate::text::template::{Fields, say};
use crate::trace::event_log::RequestRecord;
use crate::{t, text};

/// The liveness property. The time bound comes from
/// [`Spec::response_bound`](crate::model::spec::Spec::response_bound).
pub const PROGRESS: Property = Property {
    name: text!("progress"),
    title: text!("Liveness"),
    description: "While a quorum of correct nodes and a client stay connected, each of its requests gets a \
        response within a bounded time.",
    source: "Dwork, Lynch & Stockmeyer, Consensus in the presence of partial synchrony, JACM 1988",
    severity: 3,
    guarantee: FaultAssumptions::liveness_guarantee,
    claims: &[],
    checker: |scenario| {
        Box::new(ProgressChecker {
            end: scenario.until,
            has_sessions: scenario.workload.0.contains_key(CONCURRENCY.name),
            status: RunStatus::default(),
            undecided: false,
        })
    },
};

/// Why no time bound applies in the current state of a run.
#[derive(Clone, Copy, Debug)]
pub(crate) enum Unbounded {
    /// The system cannot derive a time bound from its settings.
    Timing,
    /// The system could derive a bound, but not one that allows for the time that messages have
    /// spent in queues.
    Queues,
    /// Too few correct nodes are up.
    NoQuorum,
    /// Quorums need not share a correct node, or more nodes are faulty than the design allows.
    NotTolerated,
    /// A fault affects the links of the quorum, or of a client.
    Disturbed,
    /// A client has lost its disk.
    Forgotten,
}

impl Unbounded {
    /// Returns the reason as a translated sentence.
    pub(crate) fn description(self) -> &'static str {
        match self {
            Self::Timing => t!(
                "No time bound is known: timeouts are too short for the message delays or not \
                    randomized enough, or a Byzantine client can force them to expire."
            ),
            Self::Queues => t!(
                "No time bound is known: timeouts are too short for the time that messages wait in queues."
            ),
            Self::NoQuorum => t!("Fewer correct nodes are running than a quorum needs."),
            Self::NotTolerated => {
                t!("The quorum size does not tolerate the faults of this run.")
            }
            Self::Forgotten => t!("A client may have forgotten its request in a restart."),
            Self::Disturbed => {
                t!(
                    "A fault is still in effect on links of the quorum or of a client, so no response is due."
                )
            }
        }
    }
}

fn describe_wait(node: NodeId, op: Op, waited: Span, context: &EvaluationContext<'_>) -> String {
    let fields = Fields::new(&context.membership)
        .node("who", node)
        .text("waited", waited.to_string())
        .text("op", op.to_string());
    say(
        "{who} has waited {waited} for {op}, although a quorum of correct nodes can communicate",
        &fields,
    )
    .text
}

/// The checker of [`PROGRESS`], which re-examines the pending requests at each evaluation.
#[derive(Clone, Debug)]
struct ProgressChecker {
    /// When the run ends.
    end: Time,
    /// Whether a request is sent only after the previous request of its session has been answered.
    has_sessions: bool,
    status: RunStatus,
    /// Whether the run ended before the time bound, while a client had had no response since the
    /// last fault or recovery.
    undecided: bool,
}

/// Returns whether a client is waiting, and has had no response since the last fault or recovery.
fn unserved(requests: &[RequestRecord], context: &EvaluationContext<'_>) -> bool {
    let answer = |request: &RequestRecord| {
        let at = request.response.map(|(at, _)| at);
        at.filter(|at| *at <= context.now)
    };
    let mut answers = requests.iter().map(answer);
    // `None` compares below every time, so the second test ignores the unanswered requests.
    answers.clone().any(|at| at.is_none()) && !answers.any(|at| at >= Some(context.last_change))
}

impl Checker for ProgressChecker {
    fn boxed(&self) -> Box<dyn Checker> {
        Box::new(self.clone())
    }

    fn observe(&mut self, status: &RunStatus) {
        self.status = *status;
    }

    fn evaluate(&mut self, context: &EvaluationContext<'_>) -> Option<Evaluation> {
        let Some(bound) = context.bound else {
            return Some(Evaluation::default());
        };
        let quorate_since = self.status.quorate_since.unwrap_or(context.last_change);
        // For each client, check whether its oldest open request has exceeded the bound.
        let nodes = (0..).map(NodeId).zip(context.request_counts);
        let overdue = nodes.filter_map(|(node, &asked)| {
            let requests = &context.event_log.requests[node.index()][..asked as usize];
            let open =
                |asked: &&RequestRecord| asked.response.is_none_or(|(at, _)| at > context.now);
            let asked = requests.iter().find(open)?;
            let sent = if self.has_sessions {
                asked.sent_after(requests)
            } else {
                asked.at
            };
            // The wait counts only from when the request was sent and a quorum was available.
            let since = sent.max(quorate_since);
            (context.now > since + bound).then(|| Witness {
                at: since + bound,
                nodes: vec![node],
                sequence: 0,
                values: vec![asked.op.to_string()],
                says: describe_wait(node, asked.op, context.now.since(since), context),
            })
        });
        let violations: Vec<Witness> = overdue.take(MAX_WITNESSES).collect();
        // A client that is still waiting when the run ends, but is not yet overdue, leaves the
        // property undecided.
        let mut clients = context
            .event_log
            .requests
            .iter()
            .zip(context.request_counts);
        self.undecided = violations.is_empty()
            && context.now >= self.end
            && clients.any(|(requests_of_client, &asked)| {
                unserved(&requests_of_client[..asked as usize], context)
            });
        Some(Evaluation {
            checked: !violations.is_empty() || !(self.undecided || self.status.is_client_cut_off),
            violations,
        })
    }

    fn why_unchecked(&self) -> Option<String> {
        let why = t!("A request is still waiting, and the run ends before its time bound.");
        self.undecided.then(|| why.into())
    }
}
