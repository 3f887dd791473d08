//! Correct replies: clients accept only results that a correct node computed.
//!
//! A traitor can be the first to execute a request. A reply with the result that it computed is
//! compared when a correct node executes that request too. Any other reply is false at once.

use crate::check::assumptions::FaultAssumptions;
use crate::check::property::{CheckContext, Checker, ClaimFilter, Deed, Property, Witness};
use crate::model::protocol::{AuthenticatedSender, Claim, Op};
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

/// How many of the latest accepted results can wait for a correct node.
const MAX_UNCONFIRMED: usize = 256;

#[doc(hidden)]
#[deprecated = "use `ANSWER`, which needs no list of behaviours"]
#[must_use]
pub fn correct_replies(_truthful: &'static [&str]) -> Box<dyn Checker> {
    Box::new(CorrectReplies::default())
}

/// Per session, the number and the results of its last request that was executed.
#[derive(Clone, Debug, Default)]
struct Results(LiteMap<u32, (u32, Vec<u64>)>);

impl Results {
    #[inline]
    fn record(&mut self, op: Op, result: u64) {
        match self.0.get_mut(&op.session()) {
            None => {
                self.0.insert(op.session(), (op.number, vec![result]));
            }
            Some((number, all)) if *number == op.number && !all.contains(&result) => {
                all.push(result);
            }
            Some((number, all)) if *number < op.number => {
                *number = op.number;
                all.clear();
                all.push(result);
            }
            Some(_) => {}
        }
    }

    fn of(&self, op: Op) -> Option<&[u64]> {
        let (number, all) = self.0.get(&op.session())?;
        (*number == op.number).then_some(all.as_slice())
    }
}

#[derive(Clone, Debug, Default)]
struct CorrectReplies {
    by_correct: Results,
    by_traitors: Results,
    /// The accepted results that only traitors have computed so far.
    unconfirmed: Vec<(Op, u64)>,
}

impl Checker for CorrectReplies {
    fn boxed(&self) -> Box<dyn Checker> {
        Box::new(self.clone())
    }

    fn overheard(&mut self, _: AuthenticatedSender, deed: Deed<'_>) {
        if let Deed::Claim(Claim::Applied { ops, results, .. }, _) = deed {
            for (op, result) in ops.iter().zip(results.iter()) {
                self.by_traitors.record(*op, *result);
            }
        }
    }

    fn claim(&mut self, claim: &Claim, context: &mut CheckContext<'_>) {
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
    /// Records results that a correct node computed, and checks the replies that preceded them.
    fn record_results(&mut self, ops: &[Op], results: &[u64], context: &mut CheckContext<'_>) {
        for (op, result) in ops.iter().zip(results) {
            self.by_correct.record(*op, *result);
            if let Some(index) = self.unconfirmed.iter().position(|it| it.0 == *op) {
                let (_, accepted) = self.unconfirmed.remove(index);
                self.check_reply(*op, accepted, false, context);
            }
        }
    }

    /// Checks that a correct node computed the accepted result. Tentative replies and reads that
    /// bypass the log are exempt.
    fn check_reply(&mut self, op: Op, result: u64, early: bool, context: &mut CheckContext<'_>) {
        let computed = self.by_correct.of(op);
        let early = early && (computed.is_none() || op.read);
        if early || computed.is_some_and(|results| results.contains(&result)) {
            return;
        }
        if computed.is_none()
            && self
                .by_traitors
                .of(op)
                .is_some_and(|it| it.contains(&result))
        {
            if self.unconfirmed.len() == MAX_UNCONFIRMED {
                self.unconfirmed.remove(0);
            }
            self.unconfirmed.push((op, result));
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
