//! Liveness: every request gets a response within a time bound, where theory guarantees one.

use super::MOST_WITNESSES;
use crate::base::time::{Span, Time};
use crate::check::assumptions::FaultAssumptions;
use crate::check::property::{Checker, Evaluation, EvaluationContext, Property, Witness};
use crate::model::protocol::{NodeId, Op};
use crate::text::template::{Fields, say};
use crate::trace::event_log::Asked;
use crate::{t, text};

/// Liveness. The time bound comes from
/// [`Spec::answers_within`](crate::model::spec::Spec::answers_within).
pub const PROGRESS: Property = Property {
    name: text!("progress"),
    says: "Once faults end and a quorum of correct nodes can communicate, every request gets a \
        response within a bounded time.",
    source: "Dwork, Lynch & Stockmeyer, Consensus in the presence of partial synchrony, JACM 1988",
    gravity: 3,
    given: FaultAssumptions::progress_given,
    hears: &[],
    judge: |scenario| {
        Box::new(Progress {
            end: scenario.until,
            undecided: false,
        })
    },
};

/// Why no time bound applies in the current state of a run.
#[derive(Clone, Copy, Debug)]
pub(crate) enum Unbounded {
    /// The system derives none from its settings.
    Timing,
    /// Too few correct nodes are up.
    NoQuorum,
    /// Quorums need not share a correct node, or more nodes are faulty than the design allows.
    NotTolerated,
    /// A fault has not ended.
    Disturbed,
}

impl Unbounded {
    pub(crate) fn says(self) -> &'static str {
        match self {
            Self::Timing => t!(
                "No time bound is known: timeouts are too short for the message delays or not \
                    randomized enough, or a Byzantine client can force them to expire."
            ),
            Self::NoQuorum => t!("Fewer correct nodes are running than a quorum needs."),
            Self::NotTolerated => {
                t!("The quorum size does not tolerate the faults of this run.")
            }
            Self::Disturbed => {
                t!("A fault is still in effect, and responses are due only after faults end.")
            }
        }
    }
}

fn waited(node: NodeId, op: Op, waited: Span, present: &EvaluationContext<'_>) -> String {
    let fields = Fields::new(&present.cast)
        .node("who", node)
        .text("waited", waited.to_string())
        .text("op", op.to_string());
    say(
        "{who} has waited {waited} for {op}, although a quorum of correct nodes can communicate",
        &fields,
    )
    .text
}

/// Re-evaluated each time from the pending requests.
#[derive(Clone, Debug)]
struct Progress {
    /// When the run ends.
    end: Time,
    /// Whether the run ended before the bound, with a client not served since the last change.
    undecided: bool,
}

/// Whether a client waits, and has had no response since the last change.
fn unserved(requests: &[Asked], present: &EvaluationContext<'_>) -> bool {
    let answer = |asked: &Asked| {
        let at = asked.answered.map(|(at, _)| at);
        at.filter(|at| *at <= present.now)
    };
    let mut answers = requests.iter().map(answer);
    answers.clone().any(|at| at.is_none()) && !answers.any(|at| at >= Some(present.last_change))
}

impl Checker for Progress {
    fn boxed(&self) -> Box<dyn Checker> {
        Box::new(self.clone())
    }

    fn settle(&mut self, present: &EvaluationContext<'_>) -> Option<Evaluation> {
        let Some(bound) = present.bound else {
            return Some(Evaluation::default());
        };
        let nodes = (0..).map(NodeId).zip(present.asked);
        let late = nodes.filter_map(|(node, &asked)| {
            let list = &present.chronicle.asked[node.index()][..asked as usize];
            let open = |asked: &&Asked| asked.answered.is_none_or(|(at, _)| at > present.now);
            let asked = list.iter().find(open)?;
            let since = asked.at.max(present.last_change);
            (present.now > since + bound).then(|| Witness {
                at: since + bound,
                nodes: vec![node],
                sequence: 0,
                values: vec![asked.op.to_string()],
                says: waited(node, asked.op, present.now.since(since), present),
            })
        });
        let breaks: Vec<Witness> = late.take(MOST_WITNESSES).collect();
        let mut clients = present.chronicle.asked.iter().zip(present.asked);
        self.undecided = breaks.is_empty()
            && present.now >= self.end
            && clients.any(|(all, &asked)| unserved(&all[..asked as usize], present));
        Some(Evaluation {
            judged: !self.undecided,
            breaks,
        })
    }

    fn why_unchecked(&self) -> Option<String> {
        let why = t!("A request is still waiting, and the run ends before its time bound.");
        self.undecided.then(|| why.into())
    }
}
