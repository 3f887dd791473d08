//! Checks that reads are linearizable: a read reflects every request that completed before the read
//! began.
//!
//! In a key-value workload, the shared atomicity checker does the work. Otherwise each reply is a
//! digest of the service's state, and [`Reads`] gives each digest a position in the order of
//! execution. The newest position that any client has seen is the *floor*, and a read that begins
//! later must not return a state below it.
//!
//! A reply can reach its client before the checker knows the position of its state. Checks that
//! involve such a reply are deferred until the position is known.

use crate::spec::settings;
use quorumscope_engine::base::time::Time;
use quorumscope_engine::check::assumptions::FaultAssumptions;
use quorumscope_engine::check::common_properties::ATOMIC;
use quorumscope_engine::check::property::{
    CheckContext, Checker, ClaimFilter, Evaluation, EvaluationContext, Guarantee, Property, Witness,
};
use quorumscope_engine::declarations::wording::Declared;
use quorumscope_engine::model::protocol::{Claim, Op};
use quorumscope_engine::primitives::membership::Membership;
use quorumscope_engine::text::template::{Fields, say};
use quorumscope_engine::{t, text};
use std::collections::VecDeque;

pub(super) const READS: Declared<Property> = Property::builder(text!("reads"))
    .title(text!("No stale reads"))
    .description("A read reflects every request that completed before the read began.")
    .source("Castro & Liskov, OSDI 1999, sections 3 (safety) and 5.1")
    .severity(7)
    .guarantee(given)
    .claims(&[
        ClaimFilter::Requested,
        ClaimFilter::Applied,
        ClaimFilter::Answered,
    ])
    .checker(|scenario| {
        if scenario.stores_keys() {
            // In a key-value workload, a read returns a value rather than a state digest.
            (ATOMIC.checker)(scenario)
        } else {
            Box::new(Reads::default())
        }
    })
    .violation(text!("Stale read"));

/// Returns whether fresh reads are guaranteed. The replicas that answered a request and the quorum
/// that answers a later read must share an honest replica.
fn given(assumptions: &FaultAssumptions) -> Guarantee {
    let quorums = assumptions.quorums;
    let settings = &assumptions.settings;
    let base_guarantee = match assumptions.agreement() {
        // Traitors that can convince a client by themselves can give it an old value.
        Guarantee::Promised => assumptions.reply_guarantee(),
        other => other,
    };
    if !base_guarantee.is_guaranteed()
        || !settings.flag(settings::READ_ONLY.name)
        || settings.flag(settings::REPLY_QUORUM.name)
    {
        return base_guarantee;
    }
    let replies = quorums.weak();
    // The smallest possible overlap between the f + 1 replies to a write and a read quorum.
    let overlap = i64::from(replies + quorums.quorum) - i64::from(quorums.n);
    if overlap > i64::from(assumptions.unreliable()) {
        return Guarantee::Promised;
    }
    let why = t!(
        "A client accepts a write after {replies} matching replies. A later read quorum may \
            intersect those only in Byzantine replicas. Waiting for a quorum of replies prevents this.",
        replies
    );
    // If the two sets need not overlap at all, reads can be stale even without a traitor.
    match overlap {
        ..=0 => Guarantee::Never(why),
        _ => Guarantee::NotNow(why),
    }
}

/// The number of recent states kept. Reads of older states are not checked.
const MAX_STATES: usize = 1024;
/// The maximum number of responses kept whose position in the execution order is still unknown.
const MAX_UNORDERED: usize = 64;

/// A state's position in the execution order: sequence number and index in the batch.
type Position = (u64, usize);

/// A request that was answered.
#[derive(Clone, Copy, Debug)]
struct Response {
    op: Op,
    result: u64,
    at: Time,
}

/// An outstanding read, and the responses that it must reflect.
#[derive(Clone, Debug)]
struct OutstandingRead {
    op: Op,
    /// The latest state returned to any client before the read began.
    floor: Option<(Position, Response)>,
    /// Earlier responses whose position in the execution order is not known yet.
    unordered: Vec<Response>,
}

/// Checks for stale reads, by ordering the responses according to the state digest that each
/// returns.
#[derive(Clone, Debug, Default)]
struct Reads {
    /// The digests of recent states with their positions, oldest first.
    states: VecDeque<(u64, Position)>,
    /// The latest state that has been returned to any client.
    floor: Option<(Position, Response)>,
    /// The responses whose position is not known yet.
    unordered: Vec<Response>,
    open: Vec<OutstandingRead>,
    /// Completed reads, each with an earlier response whose position is not known yet.
    deferred_checks: Vec<(Response, Position, Response)>,
}

impl Checker for Reads {
    fn boxed(&self) -> Box<dyn Checker> {
        Box::new(self.clone())
    }

    fn on_request(&mut self, op: Op, _: Time) {
        if op.read {
            self.open.push(OutstandingRead {
                op,
                floor: self.floor,
                unordered: self.unordered.clone(),
            });
        }
    }

    fn evaluate(&mut self, _: &EvaluationContext<'_>) -> Option<Evaluation> {
        // The property counts as unchecked while a read's position is unknown. The claim that
        // places the read marks the property as checked again.
        self.has_unplaced_read().then(Evaluation::default)
    }

    fn why_unchecked(&self) -> Option<String> {
        let why =
            t!("A read has returned a state whose place in the order of execution is unknown.");
        self.has_unplaced_read().then(|| why.into())
    }

    fn claim(&mut self, claim: &Claim, context: &mut CheckContext<'_>) {
        match claim {
            Claim::Applied { label, results, .. } => {
                for (index, result) in results.iter().enumerate() {
                    self.place((label.sequence, index + 1), *result, context);
                }
            }
            Claim::Answered { op, result, .. } => {
                let response = Response {
                    op: *op,
                    result: *result,
                    at: context.now,
                };
                self.answered(response, context);
            }
            _ => {}
        }
    }
}

impl Reads {
    fn has_unplaced_read(&self) -> bool {
        self.unordered.iter().any(|response| response.op.read)
    }

    /// Records the position of a new state, and runs the checks that waited for it.
    fn place(&mut self, place: Position, result: u64, context: &mut CheckContext<'_>) {
        let newest = self.states.back().copied().unwrap_or_default();
        // Ignore a position that another replica has already reported, and an operation that left
        // the state unchanged.
        if place <= newest.1 || result == newest.0 {
            return;
        }
        if self.states.len() == MAX_STATES {
            self.states.pop_front();
        }
        self.states.push_back((result, place));
        // Responses that returned this state now have a position, and raise the floor.
        for index in (0..self.unordered.len()).rev() {
            if self.unordered[index].result == result {
                let response = self.unordered.remove(index);
                raise_floor(&mut self.floor, place, response);
            }
        }
        // The same holds for the floors of outstanding reads.
        for open in &mut self.open {
            if let Some(response) = open
                .unordered
                .iter()
                .find(|earlier| earlier.result == result)
            {
                raise_floor(&mut open.floor, place, *response);
            }
        }
        // Run the checks that waited for this state, and keep the others.
        let deferred_checks = std::mem::take(&mut self.deferred_checks);
        for (read, observed, earlier_response) in deferred_checks {
            if earlier_response.result != result {
                self.deferred_checks
                    .push((read, observed, earlier_response));
            } else if observed < place {
                context.breaks.push(stale(
                    read,
                    earlier_response,
                    place,
                    context.now,
                    &context.membership,
                ));
            }
        }
    }

    /// Checks a completed read against its floor, and records the response for later reads.
    fn answered(&mut self, response: Response, context: &mut CheckContext<'_>) {
        let place = self.position_of(response.result);
        let open = self.open.iter().position(|open| open.op == response.op);
        let open = open.map(|index| self.open.remove(index));
        if let (Some(open), Some(observed)) = (open, place) {
            if let Some((place, before)) = open.floor.filter(|(place, _)| observed < *place) {
                context.breaks.push(stale(
                    response,
                    before,
                    place,
                    context.now,
                    &context.membership,
                ));
            }
            // Defer the comparison with earlier responses whose position is still unknown.
            let deferred = open
                .unordered
                .iter()
                .filter(|earlier| self.position_of(earlier.result).is_none());
            let deferred: Vec<_> = deferred
                .map(|before| (response, observed, *before))
                .collect();
            self.deferred_checks.extend(deferred);
            let excess = self.deferred_checks.len().saturating_sub(MAX_UNORDERED);
            self.deferred_checks.drain(..excess);
        }
        // The response raises the floor for later reads, or else waits for its position.
        match place {
            Some(place) => raise_floor(&mut self.floor, place, response),
            None => {
                self.unordered.push(response);
                let excess = self.unordered.len().saturating_sub(MAX_UNORDERED);
                self.unordered.drain(..excess);
            }
        }
        // A read queued at this client is sent only now, so update its lower bound.
        for open in self
            .open
            .iter_mut()
            .filter(|open| open.op.session() == response.op.session())
        {
            (open.floor, open.unordered) = (self.floor, self.unordered.clone());
        }
    }

    /// Returns the position of the state with this digest, if it is known. The digest 0 stands for
    /// the initial state.
    fn position_of(&self, result: u64) -> Option<Position> {
        if result == 0 {
            return Some((0, 0));
        }
        let found = self.states.iter().rev().find(|(known, _)| *known == result);
        found.map(|(_, place)| *place)
    }
}

/// Moves `floor` up to `place`, unless the floor is already at least as late.
fn raise_floor(floor: &mut Option<(Position, Response)>, place: Position, response: Response) {
    if floor.is_none_or(|(known, _)| known < place) {
        *floor = Some((place, response));
    }
}

/// Builds the witness for a `read` that returned an older state than the earlier response `before`.
fn stale(
    read: Response,
    before: Response,
    place: Position,
    now: Time,
    membership: &Membership,
) -> Witness {
    let values = vec![
        format!("{:016x}", before.result),
        format!("{:016x}", read.result),
    ];
    let fields = Fields::new(membership)
        .node("who", read.op.client)
        .text("op", before.op.to_string())
        .node("other", before.op.client)
        .text("at", before.at.to_string());
    let sentence = say(
        "{who} read a state from before {op}, which {other} had completed at {at}",
        &fields,
    );
    Witness {
        at: now,
        nodes: vec![before.op.client, read.op.client],
        sequence: place.0,
        values,
        says: sentence.text,
    }
}
