//! Correct replies: clients accept only results that a correct node computed.

use crate::check::assumptions::FaultAssumptions;
use crate::check::property::{CheckContext, Checker, ClaimFilter, Property, Witness};
use crate::model::protocol::{Claim, Op};
use crate::text;
use crate::text::template::{Fields, say};
use litemap::LiteMap;

/// Correct replies, for systems that compute a result before a client accepts it.
pub const ANSWER: Property = Property {
    name: text!("answer"),
    says: "A client accepts only a result that a correct node computed. Tentative replies and \
        reads that bypass the log are exempt.",
    source: "Schneider, Implementing fault-tolerant services using the state machine approach, Computing Surveys 1990",
    gravity: 8,
    given: FaultAssumptions::reply_guarantee,
    hears: &[ClaimFilter::Applied, ClaimFilter::Answered],
    judge: |_| Box::new(CorrectReplies::default()),
};

/// Per session, the number and the results of its last request that a correct node executed.
#[derive(Clone, Debug, Default)]
struct CorrectReplies {
    results: LiteMap<u32, (u32, Vec<u64>)>,
}

impl Checker for CorrectReplies {
    fn boxed(&self) -> Box<dyn Checker> {
        Box::new(self.clone())
    }

    fn claim(&mut self, claim: &Claim, context: &mut CheckContext<'_>) {
        match claim {
            Claim::Applied { ops, results, .. } => self.record_results(ops, results),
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
    /// Records results that a correct node computed.
    fn record_results(&mut self, ops: &[Op], results: &[u64]) {
        for (op, result) in ops.iter().zip(results) {
            match self.results.get_mut(&op.session()) {
                None => {
                    self.results
                        .insert(op.session(), (op.number, vec![*result]));
                }
                Some((number, all)) if *number == op.number && !all.contains(result) => {
                    all.push(*result);
                }
                Some((number, all)) if *number < op.number => {
                    *number = op.number;
                    all.clear();
                    all.push(*result);
                }
                Some(_) => {}
            }
        }
    }

    /// Checks that a correct node computed the accepted result. Tentative replies and reads that
    /// bypass the log are exempt.
    fn check_reply(&self, op: Op, result: u64, early: bool, context: &mut CheckContext<'_>) {
        let computed = self.results.get(&op.session());
        let computed = computed
            .filter(|known| known.0 == op.number)
            .map(|known| &known.1);
        let early = early && (computed.is_none() || op.read);
        if early || computed.is_some_and(|results| results.contains(&result)) {
            return;
        }
        let hex = |result: u64| format!("{result:016x}");
        let honest = computed.map(|results| hex(results[0]));
        let fields = Fields::new(&context.cast)
            .node("who", op.client)
            .text("op", op.to_string())
            .text("result", hex(result))
            .maybe("honest", honest.clone());
        let template = match honest {
            Some(_) => "{who} accepted {result} for {op}; the correct result is {honest}",
            None => "{who} accepted {result} for {op}, which no correct node had executed",
        };
        let values = vec![honest.unwrap_or_else(|| "none".into()), hex(result)];
        context.breaks.push(Witness {
            at: context.now,
            nodes: vec![op.client],
            sequence: 0,
            values,
            says: say(template, &fields).text,
        });
    }
}
