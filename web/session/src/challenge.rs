//! Evaluates a user's attempt to show that a protocol rule is needed: without the rule the protocol
//! must violate a property, and with the rule it must satisfy that property under the same script.

use crate::session::Session;
use quorumscope_engine::base::time::Time;
use quorumscope_engine::scenario::Scenario;

/// The outcome of an attempt.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Ending {
    /// The property holds to the end.
    Holds,
    /// Only the broken protocol violates the property, at this time.
    Won(Time),
    /// The broken protocol violates the property at this time, but the correct protocol violates it
    /// too.
    BothFail(Time),
    /// The attempt or the run of the correct protocol exceeds the memory budget.
    TooLarge,
}

/// The evaluation of an attempt, which is done in short slices of time.
pub struct Evaluation {
    property: &'static str,
    correct: Scenario,
    /// The run in progress and its end time. The attempt runs first, and the correct protocol runs
    /// second.
    run: (Session, Time),
    /// When the attempt violates the property, once that is known.
    violation: Option<Time>,
}

impl Evaluation {
    /// Starts evaluating `attempt`; `correct` is the same scenario with the rule restored.
    #[must_use]
    pub fn new(attempt: &Scenario, correct: Scenario, property: &'static str) -> Self {
        Self {
            property,
            correct,
            run: (Session::open(attempt), attempt.until),
            violation: None,
        }
    }

    /// Simulates while `has_time` allows. Returns the verdict once it is known.
    pub fn advance(&mut self, has_time: &mut dyn FnMut() -> bool) -> Option<Ending> {
        let (session, until) = &mut self.run;
        session.advance(*until, has_time);
        let violation = session.reader().with_world(|world| {
            let mut statuses = world.properties().iter();
            let status = statuses.find(|status| status.promise.name == self.property)?;
            Some(status.witnesses.first()?.at)
        });
        let is_over = session.due().is_none() || session.now() >= *until;
        // A first violation comes from the attempt, and starts the run of the correct protocol. A
        // second violation therefore comes from the correct protocol.
        match (self.violation, violation) {
            (Some(at), Some(_)) => Some(Ending::BothFail(at)),
            (None, Some(_)) => {
                (self.violation, *session) = (violation, Session::open(&self.correct));
                None
            }
            _ if session.is_out_of_memory() => Some(Ending::TooLarge),
            (earlier, None) => is_over.then(|| earlier.map_or(Ending::Holds, Ending::Won)),
        }
    }
}
